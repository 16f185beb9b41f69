const { execFileSync } = require("child_process"), { readFileSync } = require("fs");
const files = new Map(); // keeps old figures for pages that are still open
hexo.extend.filter.register("before_generate", async () => { // bypass db.json for posts with figures
  for (const kind of ["Post", "Page"]) await hexo.model(kind).update({ raw: /informerscope/i }, { $unset: { content: true } });
}, 1);
hexo.extend.filter.register("before_post_render", (post) => {
  if (!/informerscope/i.test(post.raw)) return;
  const input = JSON.stringify({ path: post.source, markdown: post.content, root: hexo.config.root });
  const out = JSON.parse(execFileSync("informerscope", ["render", hexo.source_dir, "--generator", "hexo"], { input, encoding: "utf8", maxBuffer: 1e8 }));
  post.content = out.markdown;
  for (const path in out.files) files.set(path, { path, data: readFileSync(out.files[path]) });
}, 1);
hexo.extend.generator.register("informerscope", () => [...files.values()]);
hexo.extend.filter.register("server_middleware", (app) => app.use(async (_request, _response, next) => {
  while (hexo._isGenerating) await new Promise((wake) => setTimeout(wake, 50)); // a reload waits for the edited figure
  next();
}), 1);
