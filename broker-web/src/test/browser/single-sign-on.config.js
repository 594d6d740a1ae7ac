import config from "./playwright.config.js";

/** For OpenIdIT, whose server has an OpenID provider. */
export default {
  ...config,
  globalSetup: undefined,
  testMatch: "single-sign-on.js",
  outputDir: `${config.outputDir}-single-sign-on`,
};
