import AxeBuilder from "@axe-core/playwright";
import { expect, test as base } from "@playwright/test";
import { password, ROOT } from "./broker.js";

/** Drives the console by the names that a user sees. */
class Console {
  /** Failed requests that the test provokes. The browser logs each as an error. */
  expectedFailures = [];

  constructor(page) {
    this.page = page;
    this.dialog = page.getByRole("dialog");
    this.main = page.getByRole("main");
  }

  button = (name, scope = this.page) => scope.getByRole("button", { name, exact: true });
  link = (name, scope = this.main) => scope.getByRole("link", { name, exact: true });
  field = (name) => this.page.getByLabel(name, { exact: true });
  row = (hasText) => this.main.locator("tbody tr", { hasText });
  stat = (name) => this.dialog.locator(".stats > div", { hasText: name }).locator("dd");
  open = (view) => this.page.goto(`#/default/${view}`);
  sees = (text) => expect(this.page.locator("body")).toContainText(text);

  async signIn(user, view = "overview") {
    await this.open(view);
    await this.submitCredentials(user, password(user));
    await this.sees("Sign out");
  }

  async submitCredentials(user, secret) {
    await this.field("Username").fill(user);
    await this.field("Password").fill(secret);
    await this.page.keyboard.press("Enter");
  }

  async confirm(name) {
    await this.button(name, this.dialog).click();
    await this.dialog.waitFor({ state: "detached" });
  }

  /** Checks accessibility and width. With SCREENSHOTS set to a directory, it also saves a picture there. */
  async inspect(name) {
    const { page } = this;
    await page.waitForFunction(() => !document.querySelector(".loading"));
    if (process.env.SCREENSHOTS)
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png`, caret: "initial" });
    const { violations } = await new AxeBuilder({ page })
      .options({ resultTypes: ["violations"], preload: false })
      .setLegacyMode()
      .analyze();
    const serious = violations.filter(({ impact }) => ["serious", "critical"].includes(impact));
    expect
      .soft(
        serious.map(({ id, nodes }) => `${id}: ${nodes[0].html}`),
        name,
      )
      .toEqual([]);
    expect
      .soft(await page.evaluate(() => document.documentElement.scrollWidth), name)
      .toBeLessThanOrEqual(page.viewportSize().width);
  }
}

/** Every test fails on a console error, an uncaught exception or a request to another server. */
export const test = base.extend({
  ui: async ({ page }, use) => {
    const ui = new Console(page);
    const problems = [];
    page.on("pageerror", (error) => problems.push(error.stack));
    page.on("console", (entry) => entry.type() === "error" && problems.push(`${entry.text()} ${entry.location().url}`));
    page.on(
      "request",
      (request) => /^http/.test(request.url()) && !request.url().startsWith(ROOT) && problems.push(request.url()),
    );
    await use(ui);
    const isExpected = (problem) =>
      problem.startsWith("Failed to load resource") && ui.expectedFailures.some((part) => problem.includes(part));
    expect(problems.filter((problem) => !isExpected(problem))).toEqual([]);
  },
});
