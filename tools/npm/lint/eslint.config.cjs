const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
  js.configs.recommended,
  { files: ["**/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["web/player/*.js"], languageOptions: { sourceType: "script" } },
  { files: ["**/*.mjs", "**/*.cjs"], languageOptions: { globals: globals.node } },
  { files: ["examples/adapters/hexo/*.js"], languageOptions: { sourceType: "commonjs", globals: { hexo: "readonly" } } },
];
