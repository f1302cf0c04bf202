// Sends the page a seeded series of mirror updates, and returns the first fault or ''. After each update, the elements
// must be the same as if they were built from nothing, and those of unchanged nodes must be untouched.
(() => {
  let seed = 1;
  const random = (n) => (seed = seed * 48271 % 2147483647) % n;
  const pick = (...values) => values[random(values.length)];
  const root = document.getElementById('nodes');
  const send = (nodes) => raftariumHost.mirror(JSON.stringify({ nodes }));

  const newNode = (id, parent) => ({
    id, in: parent, role: parent ? pick('button', 'slider', 'switch', 'img', 'cell', 'text') : pick('group', 'dialog'),
    label: pick('', 'a', 'b'), value: pick(undefined, 'c'), rect: [random(2), random(2), 5, random(2)],
    selected: pick(undefined, true), disabled: pick(undefined, true), key: pick(undefined, 'K'), now: random(2),
    expanded: pick(undefined, 'true', 'false'),
  });

  // The order of attributes and style properties depends on the order of the changes, so leave it out.
  const describe = (e) => [
    [...e.attributes].filter((a) => a.name !== 'style').map((a) => a.name + '=' + a.value).sort(),
    [...e.style].map((name) => name + ':' + e.style.getPropertyValue(name)).sort(),
    [...e.childNodes].map((child) => child.data ?? describe(child)),
  ];
  const elements = () => JSON.stringify(describe(root));

  const observer = new MutationObserver(() => {});
  observer.observe(root, { subtree: true, childList: true, attributes: true, characterData: true });
  // touched returns the IDs of the elements that were changed, moved or removed since the last call.
  const touched = () => observer.takeRecords()
    .flatMap((r) => r.type === 'attributes' ? [r.target] : [...r.removedNodes])
    .map((e) => e.dataset?.id);

  let nodes = [];
  send(nodes);
  for (let step = 0; step < 300; step++) {
    const before = new Map(nodes.map((node) => [node.id, node]));
    const next = (id, parent) => {
      const old = before.get(id);
      if (!old || old.in !== parent) return newNode(id, parent);
      return pick(old, old, old, newNode(id, parent), { ...newNode(id, parent), role: old.role });
    };
    const shuffles = step % 4 === 0;
    const children = { p: [], q: [] };
    for (const id of shuffles ? 'fedcba' : 'abcdef') {
      if (random(5) > 0) children[(!shuffles && before.get(id)?.in) || pick('p', 'q')].push(id);
    }
    nodes = ['p', 'q'].flatMap((panel) => [next(panel), ...children[panel].map((id) => next(id, panel))]);
    const isSame = (id) => nodes.includes(before.get(id));

    touched();
    send(nodes.map((node) => isSame(node.id) ? node.id : node));
    const keepsOrder = step % 4 > 1;
    const needless = touched().find((id) => keepsOrder && isSame(id) && isSame(before.get(id).in ?? id));
    if (needless) return `step ${step}: the unchanged node ${needless} was touched`;

    const got = elements();
    send([]);
    send(nodes);
    if (got !== elements()) return `step ${step}: got ${got}, want ${elements()}`;
  }
  observer.disconnect();
  return '';
})()
