import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { connectApi } from "./api.js";

const folder = mkdtempSync(join(tmpdir(), "kubeconfig-"));
afterEach(() => vi.unstubAllEnvs());

function useKubeconfig(text: string): void {
  writeFileSync(join(folder, "config"), text);
  vi.stubEnv("KUBECONFIG", join(folder, "config"));
}

const withUser = (name: string, user: object) =>
  JSON.stringify({
    clusters: [{ name, cluster: { server: "https://127.0.0.1:1" } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    "current-context": name,
  });

test("the current context is never used in place of a context that does not exist", async () => {
  useKubeconfig(withUser("prod", {}));
  await expect(connectApi({ context: "staging" })).rejects.toThrow(
    /no context staging in .* \(available contexts: prod/,
  );
});

test("the error for an invalid kubeconfig does not quote its content", async () => {
  useKubeconfig("users:\n- token: s3cret\n bad: [");
  const output = await connectApi({ context: "damaged" }).then(String, String);
  expect(output).toContain("cannot be read");
  expect(output).not.toContain("s3cret");
});

test("concurrent requests run the credential plugin once, and their errors name the unreachable server", async () => {
  const credential = JSON.stringify({ status: { token: "t", expirationTimestamp: "2999-01-01T00:00:00Z" } });
  useKubeconfig(
    withUser("cloud", {
      exec: { command: "sh", args: ["-c", `echo started >> ${folder}/starts; echo '${credential}'`] },
    }),
  );
  const api = await connectApi({ context: "cloud" });
  await Promise.all(
    [1, 2, 3].map(() =>
      expect(api.get("/version")).rejects.toThrow("cloud: https://127.0.0.1:1 is unreachable"),
    ),
  );
  expect(readFileSync(join(folder, "starts"), "utf8")).toBe("started\n");
});
