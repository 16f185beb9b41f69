// The site's service worker. It caches the home and course pages when it is installed, other pages
// when they are visited, and each program of the web app on first use. Files with a content hash in
// their path come from the cache. All others come from the network, with the cache as a fallback.
// It handles only the files that "informerscope site" wrote, because the owner's can be in the same folder.
"use strict";
const FILES = [/* install files */];
const APP_FILES = [/* app files */];
const WRITTEN = {/* written files */}; // the names in each folder, separated by spaces
const BINARIES = "" /* binaries */;
const PARTS = {/* parts */}; // the files of each binary that is split
const OFFLINE_PAGE = "" /* offline page */;
const SCOPE = self.registration.scope;
const OURS = "informerscope " + new URL(SCOPE).pathname + " "; // other sites may share the origin
const NAME = OURS + "" /* version */;
const NETWORK_TIMEOUT_MS = 4000;

const pathOf = (url) => new URL(url, SCOPE).pathname.slice(new URL(SCOPE).pathname.length);
// A newer version of the site has other hashes, and its pages can load before its worker takes over.
const isImmutable = (url) => /^(v1\/web-[0-9a-f]{16}\/|assets\/(site|copy|forward|offline)-[0-9a-f]{12}\.(css|js)$)/.test(pathOf(url));
const isWasm = (url) => /\.wasm(\.gz)?$/.test(pathOf(url));

// keyOf gives x/ and x/index.html one cache key, and likewise x and x.html. A written file does not depend on the query.
const keyOf = (url) => SCOPE + pathOf(url).replace(/\.html$/, "").replace(/(^|\/)index$/, "$1");

const writtenKeys = new Set(Object.entries(WRITTEN).flatMap(([folder, names]) => names.split(" ").map((name) => keyOf(folder + name))));
const isOurs = (url) => url.startsWith(SCOPE) && (isImmutable(url) || writtenKeys.has(keyOf(url)));

let removed = false;

self.addEventListener("install", (e) => e.waitUntil(install()));
self.addEventListener("activate", (e) => e.waitUntil(activate()));
self.addEventListener("message", (e) => {
  const { binary, visited = [] } = e.data;
  const work = binary ? [cacheApp([binary])] : visited.filter((url) => isOurs(url) && !isWasm(url)).map(add);
  e.waitUntil(Promise.allSettled(work)); // the next visit tries again
});
self.addEventListener("fetch", (e) => {
  const r = e.request;
  if (r.mode === "navigate" && !removed) e.waitUntil(removeIfDeleted().catch(() => {})); // an offline visit changes nothing
  if (removed || r.method !== "GET" || r.headers.has("range") || !isOurs(r.url)) return;
  e.respondWith(isImmutable(r.url) ? cacheFirst(r) : networkFirst(r));
});

const olderCaches = async () => (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== NAME);

// removeIfDeleted removes the worker and its caches if the owner has deleted this file. A browser would keep both.
// For a missing file, S3 can answer 403, and some hosts send their home page.
async function removeIfDeleted() {
  const { status, redirected, headers } = await fetch(self.location.href, { method: "HEAD", cache: "no-store" });
  const isPage = status === 200 && !redirected && /html/.test(headers.get("Content-Type"));
  if (!isPage && ![403, 404, 410].includes(status)) return;
  removed = true;
  await self.registration.unregister();
  for (const name of [NAME, ...await olderCaches()]) await caches.delete(name);
}

// install also caches the app if the previous version had it, so that an update never ends offline use.
async function install() {
  await Promise.all(FILES.map(add));
  for (const name of await olderCaches()) {
    const wasm = (await (await caches.open(name)).keys()).filter((r) => isWasm(r.url));
    if (wasm.length) return cacheApp(wasm.map((r) => r.url));
  }
}

// activate runs once no page of an older version is open.
async function activate() {
  for (const name of await olderCaches()) await caches.delete(name);
  await self.clients.claim();
}

// cacheApp adds the binaries last, so a cached binary means that the rest of the app is cached.
// Their URLs can be those of another version.
async function cacheApp(binaries) {
  await Promise.all(APP_FILES.map(add));
  await Promise.all([...new Set(binaries.flatMap(filesOf))].map(add));
}

/**
 * Returns this version's files of the binary that a URL names, or is a part of. They are .gz copies if the URL is one.
 * @param {string} url
 * @returns {string[]}
 */
function filesOf(url) {
  const binary = url.replace(/.*\//, "").split(".")[0] + ".wasm";
  const names = PARTS[binary]?.map((part) => part.name) ?? [binary];
  return names.map((name) => BINARIES + name + (url.endsWith(".gz") ? ".gz" : ""));
}

// find returns nothing if the browser denies the storage.
const find = (url, cacheName) => caches.match(keyOf(url), { cacheName, ignoreVary: true }).catch(() => undefined);

// add puts a file into this version's cache unless it is already there.
async function add(url) {
  if (await find(url, NAME)) return;
  const response = isImmutable(url) ? (await find(url)) || (await fetch(url)) : await fetch(new URL(url, SCOPE), { cache: "no-cache" });
  if (!response.ok) throw new Error("HTTP " + response.status + " for " + url);
  await store(url, response);
}

async function store(url, response) {
  if (response.redirected) {
    if (keyOf(response.url) !== keyOf(url)) return; // a login page, for example
    response = new Response(response.body, response); // browsers refuse to navigate to a redirected response
  }
  if (!removed) await (await caches.open(NAME)).put(keyOf(url), response);
}

// download does not cache the binary: the page may cancel the request and load the .gz copy instead.
async function download(r) {
  const response = await fetch(r);
  if (response.status === 200 && response.type === "basic" && !isWasm(r.url)) {
    store(r.url, response.clone()).catch(() => {}); // a full disk must not break the page
  }
  return response;
}

async function cacheFirst(r) { return (await find(r.url)) || download(r); }

async function networkFirst(r) {
  const pending = download(r), timeout = new Promise((done) => setTimeout(done, NETWORK_TIMEOUT_MS));
  const response = await Promise.race([pending, timeout]).catch(() => null);
  return response || (await find(r.url, NAME)) || pending.catch(() => (r.mode === "navigate" ? offlinePage() : Response.error()));
}

const offlinePage = () => new Response(OFFLINE_PAGE.replaceAll("SCOPE", SCOPE), { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
