import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { readBundled } from "../../runtime/checkout.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Api } from "./api.js";

/** The functions behind {@link Api}. Undefined means that there is no such block or transaction. */
export type DashboardSource = {
  readonly [Path in keyof Api]: (
    query: Partial<Parameters<Api[Path]>[0]>,
  ) => Promise<ReturnType<Api[Path]> | undefined>;
};

const html = `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>consortium</title><link rel="icon" href="data:,"><link rel="stylesheet" href="/dashboard.css">
<script type="module" src="/dashboard.js"></script></head><body><noscript>This page needs JavaScript.</noscript></body></html>
`;

const headers = {
  "Content-Security-Policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
  "X-Content-Type-Options": "nosniff",
  "Referrer-Policy": "no-referrer",
  "Cache-Control": "no-store",
};

/**
 * Serves the page and its data on loopback.
 * @param port 0 for a free one
 * @returns the address to open. Its fragment has the token, which a browser therefore sends in no request line
 */
export async function serveDashboard(
  source: DashboardSource,
  port: number,
): Promise<{ url: string; server: Server }> {
  const token = randomBytes(24).toString("base64url");
  const digest = (text: string) => createHash("sha256").update(text).digest();
  const files = new Map([
    ["/", ["text/html", html]],
    ["/dashboard.js", ["text/javascript", readBundled("dashboard.js")]],
    ["/dashboard.css", ["text/css", readBundled("dashboard.css")]],
  ] as [string, [string, string]][]);
  const json = (status: number, value: unknown) =>
    [status, "application/json", JSON.stringify(value)] as const;

  async function answer({ method, url = "", headers: { host = "", authorization = "" } }: IncomingMessage) {
    // Another site could point its own name at loopback. The port may differ behind an SSH tunnel.
    if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(host))
      return json(403, { error: "open the page as 127.0.0.1 or localhost" });
    if (method !== "GET") return json(405, { error: "the dashboard is read-only" });
    const { pathname, searchParams } = new URL(url, "http://localhost");
    const file = files.get(pathname);
    if (file) return [200, ...file] as const;
    if (!timingSafeEqual(digest(authorization), digest(`Bearer ${token}`)))
      return json(401, {
        error: "the token is missing or has expired. Open the address that npx consortium dashboard printed",
      });
    const [, read] = Object.entries(source).find(([path]) => pathname === `/api/${path}`) ?? [];
    const found = await read?.(Object.fromEntries(searchParams) as never);
    return found === undefined ? json(404, { error: "not found" }) : json(200, found);
  }

  const server = createServer(async (request, response) => {
    const [status, type, body] = await answer(request).catch((error: unknown) =>
      json(502, { error: messageOf(error) }),
    );
    response.writeHead(status, { ...headers, "Content-Type": `${type}; charset=utf-8` }).end(body);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/#token=${token}`, server };
}
