import { describe, expect, test } from "vitest";
import { withNewKeys } from "../../state/edits.js";

describe("new keys", () => {
  const resource = (type: string, name: string) => ({
    urn: `urn:pulumi:prod::consortium::${type}::${name}`,
    type,
    protect: true,
  });
  const key = "tls:index/privateKey:PrivateKey";

  test("only the keys of the given service are tainted", () => {
    const state = {
      deployment: {
        resources: [
          resource(key, "orderer1.example.com-identity-key"),
          resource(key, "orderer1.example.com-tls-key"),
          resource("tls:index/certRequest:CertRequest", "orderer1.example.com-tls-request"),
          resource(key, "orderer11.example.com-tls-key"),
          resource(key, "OrdererOrg-ca-key"),
          { ...resource(key, "orderer1.example.com-tls-key"), delete: true },
        ],
      },
    };
    const marked = withNewKeys(state, "orderer1.example.com").deployment?.resources ?? [];
    expect(marked.map(({ taint = false, protect }) => [taint, protect])).toEqual([
      [true, false],
      [true, false],
      [false, true],
      [false, true],
      [false, true],
      [false, true],
    ]);
  });
});
