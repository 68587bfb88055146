import { once } from "node:events";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { chromium, type Page } from "playwright-core";
import type { LabStack } from "../e2e/support/stack.js";

const executablePath = (process.env.PATH ?? "")
  .split(delimiter)
  .map((directory) => join(directory, "chromium"))
  .find((path) => existsSync(path));

/** Whether the browser tests can run. They are never skipped in CI. */
export const hasChromium = executablePath !== undefined || process.env.CI === "true";

/** Runs `work` with a page in headless Chromium. @throws Error if the page logs an error or requests another site */
export async function withPage(url: string, work: (page: Page) => Promise<void>): Promise<void> {
  const browser = await chromium.launch({
    executablePath: executablePath ?? "chromium",
    args: ["--disable-gpu"],
  });
  try {
    const page = await (await browser.newContext({ viewport: { width: 1280, height: 860 } })).newPage();
    const problems: string[] = [];
    page.setDefaultTimeout(90_000);
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("dialog", (dialog) => problems.push(`a dialog opened: ${dialog.message()}`));
    page.on(
      "request",
      (one) => one.url().startsWith(new URL(url).origin) || problems.push(`requested ${one.url()}`),
    );
    await page.goto(url);
    await work(page);
    if (problems.length > 0) throw new Error(problems.join("\n"));
  } finally {
    await browser.close();
  }
}

/** Markup that runs a script and loads an image, if a page renders it as HTML. */
export const hostilePayload = "<img src=//evil.invalid onerror=alert(1)><script>alert(2)</script>";

/** Finds a transaction with the keyboard alone. @returns the text of its page */
export async function findTransaction(page: Page, id: string): Promise<string> {
  await page.getByRole("searchbox").waitFor();
  await page.keyboard.press("/");
  await page.keyboard.type(id);
  await page.keyboard.press("Enter");
  await page.getByRole("definition").getByText(id.replace(/^0x/, "")).first().waitFor();
  return page.getByRole("main").innerText();
}

/** Runs `npx consortium dashboard` with a page, and checks that it exits after SIGTERM. */
export async function withDashboard(stack: LabStack, work: (page: Page) => Promise<void>): Promise<void> {
  const child = stack.spawnConsortium("dashboard");
  const exited = once(child, "exit");
  const errors = text(child.stderr);
  try {
    const [printed] = await Promise.race([once(child.stdout, "data"), exited]);
    const [url] = /http:\S+/.exec(String(printed)) ?? [];
    if (url === undefined) throw new Error(`the dashboard did not start: ${await errors}`);
    await withPage(url, work);
  } finally {
    child.kill();
  }
  const [code] = await exited;
  if (code !== 0) throw new Error(`the dashboard exited with status ${code}: ${await errors}`);
}
