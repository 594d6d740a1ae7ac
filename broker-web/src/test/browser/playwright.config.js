import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const onPath = (name) => process.env.PATH.split(delimiter).map((directory) => join(directory, name));
const executablePath =
  process.env.CHROMIUM ?? ["chromium", "chromium-browser", "google-chrome"].flatMap(onPath).find(existsSync);
if (!executablePath) throw new Error("Install Chromium, or set CHROMIUM to its path.");

export default {
  outputDir: "../../../target/browser",
  globalSetup: "./earthquakes.js",
  reporter: "list",
  maxFailures: 3,
  workers: 1,
  timeout: 240_000,
  expect: { timeout: 60_000 },
  use: {
    baseURL: `${process.env.REPRISE_URL}/console/`,
    viewport: { width: 1360, height: 860 },
    timezoneId: "Asia/Kolkata",
    actionTimeout: 60_000,
    reducedMotion: "reduce",
    screenshot: "only-on-failure",
    launchOptions: { executablePath, args: ["--disable-gpu", "--disable-quic"] },
  },
};
