// informerscope/remark, for Docusaurus, Astro and other users of remark.
import fs from "node:fs";
import path from "node:path";
import { visit } from "unist-util-visit";
import markup from "./markup.cjs";
import site from "./site.cjs";

/** @typedef {import("./protocol.cjs").Shown} Shown */
/** @typedef {import("./types/options.cjs").Options} Options */

/**
 * @typedef {object} Host
 * @property {string} root
 * @property {string} assetsDir
 * @property {string} assetsURL
 * @property {(shown: Shown) => any} write Returns the node that takes the place of a block.
 * @property {any[]} [imports] Nodes for the start of the post.
 */

/** @param {string} host */
const configsOf = (host) => ["ts", "mts", "js", "mjs", "cjs"].map((extension) => `${host}.config.${extension}`);

/** The caches in which the hosts keep what their plugins returned. */
const HOST_CACHES = {
  astro: [".astro", "node_modules/.astro"].flatMap((folder) => [`${folder}/data-store.json`, `${folder}/data-store`]),
  docusaurus: ["node_modules/.cache/webpack", "node_modules/.cache/rspack"],
};

// These hosts load the plugin with their configuration, but run it only for a post that has changed.
for (const [host, caches] of Object.entries(HOST_CACHES)) {
  if (!configsOf(host).some((name) => fs.existsSync(name))) continue;
  const { isHostCurrent } = site.openCache(".", site.isDevelopmentServer());
  for (const cache of isHostCurrent ? [] : caches) fs.rmSync(cache, { recursive: true, force: true });
  // Docusaurus skips its static folder if that is empty when the build starts.
  if (host === "docusaurus") fs.mkdirSync(path.join("static", site.FOLDER), { recursive: true });
}

/** @param {Readonly<Options> | null} [given] */
export default function informerscope(given) {
  const options = given ?? {};
  /** @type {(tree: import("mdast").Root, file: import("vfile").VFile) => undefined} */
  return (tree, file) => {
    /** @type {{block: import("./protocol.cjs").Found, siblings: unknown[], index: number}[]} */
    const found = [];
    visit(tree, "code", (node, index, parent) => {
      const block = site.blockOf(`${node.lang ?? ""} ${node.meta ?? ""}`, node.value, node.position?.start.line ?? 1);
      if (block && parent && index !== undefined) found.push({ block, siblings: parent.children, index });
    });
    if (found.length === 0) return;
    try {
      const host = docusaurus(file, options) ?? astro(file, options) ?? other(file);
      const post = { file: file.path, markdown: String(file), blocks: found.map(({ block }) => block) };
      const { blocks } = site.drawPost(post, { ...host, isDevelopment: site.isDevelopmentServer() }, options);
      for (const [i, { siblings, index }] of found.entries()) siblings[index] = host.write(blocks[i]);
      tree.children.unshift(...(host.imports ?? []));
    } catch (error) {
      // Astro only prints the error of a post in a collection, and would publish the post without its text.
      if (file.data.astro && !site.isDevelopmentServer()) process.once("exit", () => void (process.exitCode ||= 1));
      throw error;
    }
  };
}

/** @param {Shown} shown */
const asHTMLNode = (shown) => ({ type: "html", value: markup.asHTML(shown) });

/**
 * @param {string} name
 * @param {Record<string, unknown>} attributes
 */
function jsx(name, attributes) {
  const list = Object.entries(attributes).map(([key, value]) => ({ type: "mdxJsxAttribute", name: key, value }));
  return { type: "mdxJsxFlowElement", name, attributes: list, children: [] };
}

/** @param {object} statement Returns the field in which MDX expects parsed JavaScript. */
const parsed = (statement) => ({ estree: { type: "Program", sourceType: "module", body: [statement] } });

/**
 * @param {import("vfile").VFile} file
 * @param {Readonly<Options>} options
 * @returns {Host | undefined}
 */
function docusaurus(file, options) {
  if (!file.data.compilerName) return undefined;
  const root = site.folderWith(file.dirname ?? ".", configsOf("docusaurus")), name = "InformerscopeFigure";
  const source = { type: "Literal", value: "informerscope/internal/docusaurus" };
  const specifiers = [{ type: "ImportDefaultSpecifier", local: { type: "Identifier", name } }];
  return {
    root, assetsDir: path.join(root, "static"), assetsURL: "/",
    imports: [{ type: "mdxjsEsm", value: `import ${name} from "${source.value}"`, data: parsed({ type: "ImportDeclaration", specifiers, source }) }],
    write: (shown) => jsx(name, options.assetsURL ? { ...shown } : { ...shown, needsBase: null }),
  };
}

/**
 * @param {import("vfile").VFile} file
 * @param {Readonly<Options>} options
 * @returns {Host | undefined}
 */
function astro(file, options) {
  if (!file.data.astro) return undefined;
  const root = site.folderWith(file.dirname ?? ".", configsOf("astro"));
  const flags = process.argv.flatMap((arg) => (arg.startsWith("--base=") ? ["--base", arg.slice("--base=".length)] : arg));
  const baseFlag = flags.includes("--base") ? flags[flags.indexOf("--base") + 1] : undefined;
  const base = options.assetsURL ?? baseFlag ?? astroSetting(root, "base", "assetsURL") ?? "";
  const publicDir = options.assetsDir ?? astroSetting(root, "publicDir", "assetsDir") ?? "public";
  const toHTML = site.isDevelopmentServer() ? markup.asWaitingHTML : markup.asHTML;
  return {
    root, assetsDir: path.resolve(root, publicDir), assetsURL: path.posix.join("/", base),
    write: (shown) => ({ type: "html", value: toHTML(shown) }),
  };
}

/**
 * Returns a string in Astro's configuration, which Astro does not pass to a remark plugin.
 * @param {string} root
 * @param {string} name
 * @param {string} option What the user must set if the value is computed.
 */
function astroSetting(root, name, option) {
  const config = configsOf("astro").find((file) => fs.existsSync(path.join(root, file)));
  if (!config) return undefined;
  const code = fs.readFileSync(path.join(root, config), "utf8").replace(/(^|\s)\/\/.*|(^|\s)\/\*[^]*?\*\//g, "");
  const mentions = code.match(new RegExp(`[{,]\\s*["']?${name}["']?\\s*[:,}]`, "g")) ?? [];
  if (mentions.length === 0) return undefined;
  const literal = new RegExp(`[{,]\\s*["']?${name}["']?\\s*:\\s*(["'\`])([^"'\`$]*)\\1\\s*[,}]`).exec(code);
  if (literal && mentions.length === 1) return literal[2];
  throw site.brokenPost(`${config}: cannot read the value of ${name}, so pass it to the plugin: remarkPlugins: [[informerscope, { ${option}: ${name} }]]`);
}

/**
 * @param {import("vfile").VFile} file
 * @returns {Host}
 */
function other(file) {
  return { root: ".", assetsDir: "public", assetsURL: "/", write: file.extname === ".mdx" ? asReactNode : asHTMLNode };
}

/** @param {Shown} shown MDX has no nodes of plain HTML. React 19 loads an async script after navigation too. */
function asReactNode({ html, player }) {
  const property = { type: "Property", kind: "init", key: { type: "Identifier", name: "__html" }, value: { type: "Literal", value: html } };
  const expression = { type: "ObjectExpression", properties: [property] };
  const value = { type: "mdxJsxAttributeValueExpression", value: JSON.stringify({ __html: html }), data: parsed({ type: "ExpressionStatement", expression }) };
  const children = [jsx("div", { dangerouslySetInnerHTML: value }), ...(player ? [jsx("script", { async: null, src: player })] : [])];
  return { ...jsx("div", {}), children };
}
