import config from "./playwright.config.js";

/** For JdbcRealmIT, whose user hanna administers only the VPN hr. */
export default {
  ...config,
  globalSetup: undefined,
  testMatch: "one-vpn.js",
  outputDir: `${config.outputDir}-one-vpn`,
};
