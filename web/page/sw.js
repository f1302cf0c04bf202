// The service worker for one build. It caches the build's files so that the page works offline. Every file but the page
// has a content hash in its name, so cached copies never go stale. The page itself is fetched network-first, so that a
// new build shows up immediately.
//
// Requests for the page bypass the HTTP cache, which could hold a page from an older build whose files no longer exist.
// We ask for index.html by name, because hosts such as S3 don't serve directory URLs.
'use strict';

const build = {{.Build}};
const files = {{.Files}};
const prefix = 'raftarium ' + self.registration.scope + ' ';
const urlOf = (name) => new URL(name, self.registration.scope).href;
const urls = new Set(files.map(urlOf));
const [page, ...parts] = files;
const [program, ...scripts] = parts;

const cached = (key) => caches.open(prefix + build).then((cache) => cache.match(key));

// fill caches this build's files, all or nothing. It fails if the host serves another build's page during an update,
// and the browser retries on the next visit.
async function fill() {
  const answer = await fetch(page, { cache: 'reload' });
  const text = await answer.text();
  if (!answer.ok || !parts.every((name) => text.includes(name))) throw new Error('the page is not that of build ' + build);
  const code = await requestProgram(program);
  if (!code.ok) throw new Error(`the host answered ${code.status} to ${program}`);
  const cache = await caches.open(prefix + build);
  await cache.addAll(scripts);
  await cache.put(program, code); // it may be a gzip stream, which the loader recognises
  // Some hosts redirect index.html to its directory, and browsers won't show a cached redirect.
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

// hostTimeout is how long to wait for the host before using the cache, in milliseconds.
const hostTimeout = 2500;

// hostOrCache returns the host's response, or the cached copy on failure or timeout.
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
