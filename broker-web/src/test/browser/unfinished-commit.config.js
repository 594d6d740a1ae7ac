import config from "./playwright.config.js";

/** For UnfinishedCommitIT, while the shop's database has yet to commit an order. */
export default {
  ...config,
  globalSetup: undefined,
  testMatch: "unfinished-commit.js",
  outputDir: `${config.outputDir}-unfinished-commit`,
};
