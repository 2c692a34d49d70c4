const js = require("@eslint/js");
const globals = require("globals");

const pages = ["**/META-INF/resources/**", "dev/site/theme/**"];

module.exports = [
  js.configs.recommended,
  { files: pages, languageOptions: { globals: globals.browser } },
  { ignores: pages, languageOptions: { globals: globals.node } },
];
