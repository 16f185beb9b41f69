import fs from "node:fs";

/**
 * Deletes the stores in which Astro keeps its rendered posts, for the development server and for a build.
 * @param {URL} root
 * @param {URL} cacheDir
 */
export function deleteAstroCaches(root, cacheDir) {
  for (const folder of [new URL(".astro/", root), cacheDir]) {
    for (const store of ["data-store.json", "data-store"]) fs.rmSync(new URL(store, folder), { recursive: true, force: true });
  }
}
