// The service worker of one build. It caches the files of that build, so that the page opens
// without a network. All files except the page have the hash of their content in their name, so
// that a cached copy is never outdated. The page itself comes from the network first, so that a new
// build is visible at once.
//
// A host may allow browsers to cache the page for some time. The worker therefore requests the page
// past the browser's own cache. A page from there could belong to an older build, whose files no
// longer exist. It names the page index.html, because hosts such as S3 refuse the address of a folder.
'use strict';

const build = {{.Build}};
const files = {{.Files}};
const prefix = 'raftarium ' + self.registration.scope + ' ';
const urlOf = (name) => new URL(name, self.registration.scope).href;
const urls = new Set(files.map(urlOf));
const [page, ...parts] = files;
const [program, ...scripts] = parts;

const cached = (key) => caches.open(prefix + build).then((cache) => cache.match(key));

// fill caches all files of this build or none. During an update, a host may answer with the page of
// another build. The browser then tries again at the next visit.
async function fill() {
  const answer = await fetch(page, { cache: 'reload' });
  const text = await answer.text();
  if (!answer.ok || !parts.every((name) => text.includes(name))) throw new Error('the page is not that of build ' + build);
  const code = await requestProgram(program);
  if (!code.ok) throw new Error(`the host answered ${code.status} to ${program}`);
  const cache = await caches.open(prefix + build);
  await cache.addAll(scripts);
  await cache.put(program, code); // it may be a gzip stream, which the loader recognises
  // Some hosts redirect index.html to its folder, and a browser refuses to show a cached redirect.
  await cache.put(page, new Response(text, { headers: answer.headers }));
}

self.addEventListener('install', (event) => {
  event.waitUntil(fill().then(() => self.skipWaiting()));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(caches.keys()
    .then((names) => Promise.all(names
      .filter((name) => name.startsWith(prefix) && name !== prefix + build)
      .map((name) => caches.delete(name))))
    .then(() => self.clients.claim()));
});

// hostTimeout is the time, in milliseconds, after which the cache answers for a silent host.
const hostTimeout = 2500;

// hostOrCache returns the host's answer, or the cached copy if the host fails or is silent.
async function hostOrCache(request, key) {
  const copy = await cached(key);
  const answer = fetch(request, { cache: 'no-cache' });
  if (!copy) return answer;
  return Promise.race([
    answer.then((response) => (response.status >= 500 ? copy : response), () => copy),
    new Promise((resolve) => setTimeout(resolve, hostTimeout, copy)),
  ]);
}

self.addEventListener('fetch', (event) => {
  const request = event.request;
  if (request.method !== 'GET') return;
  if (request.mode === 'navigate') {
    const url = new URL(request.url);
    url.hash = url.search = '';
    const key = url.href === self.registration.scope ? urlOf(page) : url.href;
    if (urls.has(key)) event.respondWith(hostOrCache(request, key));
  } else if (urls.has(request.url)) {
    event.respondWith(cached(request).then((copy) => copy || fetch(request)));
  }
});
