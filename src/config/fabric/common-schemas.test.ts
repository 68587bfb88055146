import { describe, expect, test } from "vitest";
import { logLevel } from "./common-schemas.js";

describe("log level", () => {
  test.each([
    { text: "info", ok: true },
    { text: "DEBUG", ok: true },
    { text: "gossip=warn:info", ok: true },
    { text: "gossip,grpc.server.=error:orderer.consensus=debug:warning", ok: true },
    { text: "verbose", ok: false },
    { text: "Info", ok: false },
    { text: "trace", ok: false },
    { text: "gossip", ok: false },
    { text: "gossip=", ok: false },
    { text: "=info", ok: false },
    { text: "gossip..state=info", ok: false },
    { text: "gossip=warn=info", ok: false },
    { text: "info:", ok: false },
  ])("validation of $text returns $ok", ({ text, ok }) => {
    expect(logLevel.safeParse(text).success).toBe(ok);
  });
});
