import config from "./playwright.config.js";

/** For BehindProxyIT, whose nginx has a self-signed certificate. */
export default {
  ...config,
  globalSetup: undefined,
  testMatch: "behind-proxy.js",
  outputDir: `${config.outputDir}-behind-proxy`,
  use: { ...config.use, ignoreHTTPSErrors: true },
};
