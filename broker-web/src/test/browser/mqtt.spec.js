import { once } from "node:events";
import { createServer } from "node:http";
import { expect, test as base } from "@playwright/test";
import { act, monitor, mqttPort, password, publish, ROOT } from "./broker.js";

/** The server lists this origin in reprise.web.allowedOrigins. */
const LISTED = "http://dashboard.localhost";

/** Serves an empty list at every name under localhost, so that the origins do not depend on a port. */
const test = base.extend({
  page: async ({ playwright, launchOptions }, use) => {
    const site = createServer((_, response) => response.setHeader("Content-Type", "text/html").end("<ol></ol>"));
    await once(site.listen(0, "127.0.0.1"), "listening");
    const rule = `--host-resolver-rules=MAP *.localhost 127.0.0.1:${site.address().port}`;
    const browser = await playwright.chromium.launch({ ...launchOptions, args: [...launchOptions.args, rule] });
    await use(await browser.newPage());
    await browser.close();
    site.close();
  },
});

/**
 * Opens a page of an origin and connects MQTT.js as `window.client`, which lists its messages in the page.
 * @param {import("@playwright/test").Page} page
 * @param {string} origin
 * @param {import("mqtt").IClientOptions} options
 */
async function connect(page, origin, options) {
  await page.goto(`${origin}/`);
  await page.addScriptTag({ path: "node_modules/mqtt/dist/mqtt.min.js" });
  await page.evaluate(
    async ([url, settings]) => {
      window.client = await window.mqtt.connectAsync(url, settings, false);
      window.client.on("message", (topic, payload, { retain }) => {
        const item = document.querySelector("ol").appendChild(document.createElement("li"));
        item.textContent = `${topic} ${payload.length > 100 ? payload.length : payload}${retain ? " retained" : ""}`;
      });
    },
    [
      `ws://${new URL(ROOT).hostname}:${await mqttPort({ webSocket: true })}/mqtt`,
      { username: "client", password: password("client"), reconnectPeriod: 0, ...options },
    ],
  );
}

for (const protocolVersion of [4, 5]) {
  test(`MQTT.js at protocol level ${protocolVersion} gets a retained message, updates and a replay`, async ({
    page,
  }) => {
    const clientId = `dashboard${protocolVersion}`;
    const topic = `${clientId}/price`;
    const send = (...publication) => page.evaluate((all) => window.client.publishAsync(...all), publication);
    const items = page.getByRole("listitem");
    await connect(page, LISTED, {
      clientId,
      protocolVersion,
      clean: false,
      properties: { sessionExpiryInterval: 600 },
    });

    await send(topic, "1", { qos: 1, retain: true });
    await page.evaluate((filter) => window.client.subscribeAsync(filter, { qos: 1 }), `${clientId}/#`);
    await expect(items).toHaveText([`${topic} 1 retained`]);

    await publish(topic, "2", "text/plain");
    await send(topic, "x".repeat(150_000), { qos: 2 });
    const live = [`${topic} 1 retained`, `${topic} 2`, `${topic} 150000`];
    await expect(items).toHaveText(live);

    await send("$reprise/replay", "replayFrom=beginning&replayId=reload", { qos: 1 });
    await expect(items).toHaveText([...live, `${topic} 1`, ...live.slice(1)]);
    expect(await monitor("connections")).toContainEqual(
      expect.objectContaining({ clientName: clientId, protocol: "mqtt", webSocketEnabled: true }),
    );
    await page.evaluate(() => window.client.endAsync());
    await act(`mqttSessions/${clientId}/delete`);
  });
}

test("a page of an unlisted origin cannot connect over MQTT", async ({ page }) => {
  const refusal = page.waitForEvent("console", (entry) => entry.text().includes("403"));

  await expect(connect(page, "http://other.localhost", {})).rejects.toThrow();

  await refusal;
});
