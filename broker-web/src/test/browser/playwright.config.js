import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const onPath = (name) => process.env.PATH.split(delimiter).map((directory) => join(directory, name));
// The headless shell has no browser window to start for each test.
const BROWSERS = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];
const executablePath = process.env.CHROMIUM ?? BROWSERS.flatMap(onPath).find(existsSync);
if (!executablePath) throw new Error("Install Chromium, or set CHROMIUM to its path.");

export default {
  outputDir: "../../../target/browser",
  globalSetup: "./earthquakes.js",
  reporter: "list",
  maxFailures: 3,
  workers: 1,
  // Shorter than the limit of ConsoleIT, so that Playwright can still report which test was running.
  globalTimeout: 15 * 60_000,
  timeout: 240_000,
  expect: { timeout: 60_000 },
  use: {
    baseURL: `${process.env.REPRISE_URL}/console/`,
    viewport: { width: 1360, height: 860 },
    timezoneId: "Asia/Kolkata",
    actionTimeout: 60_000,
    navigationTimeout: 60_000,
    reducedMotion: "reduce",
    screenshot: "only-on-failure",
    launchOptions: { executablePath, args: ["--disable-gpu", "--disable-quic"] },
  },
};
