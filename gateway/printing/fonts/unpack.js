// `node unpack.js FOLDER FILE...`: writes each WOFF2 file as the font that it holds, which is what the compiler reads.
const { readFileSync, writeFileSync } = require("node:fs");
const { basename, join } = require("node:path");
const { decompress } = require("wawoff2");

const [folder, ...files] = process.argv.slice(2);
(async () => {
  for (const file of files) {
    writeFileSync(join(folder, `${basename(file, ".woff2")}.ttf`), await decompress(readFileSync(file)));
  }
})();
