import { expect } from "@playwright/test";
import { act, call, createQueue, monitor, password, publish, retain, ROOT, timedFetch } from "./broker.js";
import { test } from "./console.js";

test("a session needs the password, guards against CSRF and ends at sign-out", async ({ ui, page, context }) => {
  // Refreshes that are under way at sign-out fail too.
  ui.expectedFailures.push("the server responded");
  const response = await page.goto(`${ROOT}/console`);
  expect(response.headers()["content-security-policy"]).toMatch(/^default-src 'none'(?!.*unsafe)/);
  await ui.submitCredentials("nobody", "wrong");
  await ui.sees("The username or password is wrong.");
  await ui.inspect("sign-in");

  await ui.signIn("admin");
  const cookies = await context.cookies();
  expect(cookies).toMatchObject([{ httpOnly: true, sameSite: "Strict", path: "/reprise" }]);
  const headers = { Cookie: `${cookies[0].name}=${cookies[0].value}`, "X-CSRF-Token": "wrong" };
  const send = (method) => timedFetch(`${ROOT}/SEMP/v2/config/msgVpns/default/queues/archive`, { method, headers });
  expect([(await send("GET")).status, (await send("DELETE")).status]).toEqual([200, 403]);

  await ui.button("Sign out").click();
  await ui.field("Password").waitFor();
  const refused = await send("GET");
  expect([refused.status, refused.headers.get("WWW-Authenticate")]).toEqual([401, 'Session realm="Reprise"']);

  await ui.signIn("admin");
  await context.clearCookies();
  await ui.open("queues");
  await ui.sees("Your session has ended.");
});

test("the signed-in user takes precedence over a password that the browser has cached", async ({ request }) => {
  const headers = { Authorization: `Basic ${btoa(`admin:${password("admin")}`)}`, "X-CSRF-Token": "none" };
  const session = await request.post("session", {
    headers,
    data: { username: "client", password: password("client") },
  });
  expect(await session.json()).toMatchObject({ username: "client", roles: ["reprise-client"] });
  expect((await request.get("../SEMP/v2/config/msgVpns", { headers })).status()).toBe(403);
});

for (const [user, offered, seesPayloads] of [
  ["admin", ["Edit", "Delete", "Purge"], true],
  ["support", ["Purge"], true],
  ["operator", ["Purge"], false],
  ["monitor", [], false],
]) {
  test(`${user} is offered only what the role allows`, async ({ ui, page }) => {
    await ui.signIn(user, "queues/alaska");
    await ui.row("").first().waitFor();
    await expect(ui.button(/^(Edit|Delete|Purge)$/)).toHaveText(offered);
    await expect(ui.link("Try it", page)).toHaveCount(user === "admin" ? 1 : 0);
    await ui
      .button(/Open message/)
      .first()
      .click();
    await expect(ui.dialog).toContainText(seesPayloads ? '"net": "ak"' : "need the role reprise-browse");
  });
}

test("a client can only publish and subscribe", async ({ ui, page }) => {
  await ui.signIn("client");
  await expect(page.getByRole("link")).toHaveText(["Try it"]);
  await ui.field("Topic filter").fill("greetings/>");
  await ui.button("Subscribe").click();
  await ui.sees("Live");
  await ui.field("Destination").fill("greetings/de");
  await ui.field("Payload").fill('{"text": "Grüße"}');
  await ui.button("Publish").click();
  await expect(page.getByRole("listitem")).toContainText("Grüße");
  await ui.inspect("try-it");
  await ui.open("queues");
  await ui.sees("You do not have access");
  await ui.inspect("forbidden");
});

for (const user of ["browse", "guest"]) {
  test(`${user} is told which role is missing`, async ({ ui, page }) => {
    await ui.signIn(user);
    await ui.sees("Ask an administrator for the role reprise-monitor.");
    await expect(page.getByRole("link")).toHaveCount(0);
  });
}

test("a team's user is told to ask for the role of that VPN", async ({ ui, page }) => {
  await page.route("**/console/session", async (route) => {
    const response = await route.fetch();
    const session = await response.json();
    await route.fulfill({ response, json: { ...session, roles: session.roles?.map((role) => `${role}@default`) } });
  });
  await ui.signIn("browse");
  await ui.sees("Ask an administrator for the role reprise-monitor@default.");
});

test("markup in names, topics, payloads and exceptions stays text", async ({ ui, page }) => {
  const markup = '<img src=x onerror="alert(1)"><b>bold</b>&amp;';
  const name = '" onfocus="alert(1)" #%2F,ü';
  const staysText = async (scope) => {
    await expect(scope).toContainText(markup);
    await expect(ui.main.locator("img, b")).toHaveCount(0);
  };
  await createQueue(name, markup);
  await publish(markup, markup, "text/html");
  await retain(`/${markup}`, markup);
  await call(
    "POST",
    "rest/v1/default/QUEUE/earthquake-alerts",
    JSON.stringify({ id: "markup", tsunami: 1, place: markup }),
  );

  await ui.signIn("admin", "queues");
  await ui.link(name).click();
  await expect(page.locator("h1")).toHaveText(name);
  await staysText(ui.row(""));
  await ui.button(/Open message/).click();
  await staysText(page.locator("pre"));
  await ui.open("snapshots");
  await ui.field("Search (case-sensitive)").fill("<b>");
  await expect(ui.row("")).toHaveCount(1);
  await ui.link(`/${markup}`).click();
  await staysText(page.locator("h1"));
  await staysText(page.getByRole("listitem"));
  await retain(`/${markup}`, "updated");
  await expect(page.getByRole("listitem").first()).toContainText("updated");
  await ui.open("dead-letters");
  await staysText(ui.row("centre for <img", ui.card(/dead letter/)));

  const [{ msgId }] = await monitor("queues/%23DEAD_MSG_QUEUE/msgs?where=lastExceptionMessage==*bold*");
  await act(`queues/%23DEAD_MSG_QUEUE/msgs/${msgId}/delete`);
});
