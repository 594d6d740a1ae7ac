// Shows a price board for BoardPage. Reads one command per line, and answers each with the page's prices as JSON.
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { createInterface } from "node:readline";
import { chromium } from "@playwright/test";
import config from "./playwright.config.js";

const { BOARD_URL, BOARD_USER, BOARD_PASSWORD } = process.env;
const board = new URL(BOARD_URL);

/** @type {Set<import("node:net").Socket>} */
const sockets = new Set();
let online = true;

// The browser's own offline mode leaves open streams running, so the page reaches the server through a relay.
const relay = createServer((client) => {
  if (!online) return client.destroy();
  const server = connect(Number(board.port), board.hostname);
  for (const [from, to] of [
    [client, server],
    [server, client],
  ]) {
    sockets.add(from);
    from.on("error", () => to.destroy());
    from.pipe(to);
  }
});
await once(relay.listen(0, "127.0.0.1"), "listening");

const browser = await chromium.launch(config.use.launchOptions);
const page = await browser.newPage({ httpCredentials: { username: BOARD_USER, password: BOARD_PASSWORD } });
page.on("pageerror", (error) => {
  throw error;
});
await page.goto(`http://127.0.0.1:${relay.address().port}${board.pathname}`, { timeout: 0 });

for await (const command of createInterface({ input: process.stdin })) {
  if (command === "silence") sockets.forEach((socket) => socket.unpipe());
  else if (command !== "read") online = command === "connect";
  if (!online) sockets.forEach((socket) => socket.destroy());
  const rows = () =>
    JSON.stringify({ rows: Array.from(document.querySelectorAll("#board > *"), (row) => row.textContent) });
  console.log(await page.evaluate(rows));
}
await browser.close();
process.exit();
