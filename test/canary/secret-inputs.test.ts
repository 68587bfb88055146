import { expect, test } from "vitest";
import { z } from "zod";
import { secretPaths, withSecrets } from "./secret-fields.js";
import { secretGeneratedBy, secretInputs } from "./secret-inputs.js";

test("the registry password is a secret input", () =>
  expect(secretInputs.map(({ id }) => id)).toContain("images.credentials.password"));

test("secret fields are found and filled anywhere in a schema, including union variants", () => {
  const secret = z.string().meta({ secret: true });
  const form = (type: string, own: z.ZodRawShape) => z.strictObject({ type: z.literal(type), ...own });
  const schema = z.strictObject({
    networks: z
      .record(
        z.string(),
        z.discriminatedUnion("type", [form("a", { key: secret }), form("b", { users: z.array(secret) })]),
      )
      .default({}),
    login: z.strictObject({ user: z.string(), password: secret }).optional(),
  });
  expect(secretPaths(schema)).toEqual(["networks.*.key", "networks.*.users.*", "login.password"]);
  const { raw, values } = withSecrets(schema, { networks: { n1: { type: "b", users: ["x"] } }, login: {} });
  expect(raw).toEqual({
    networks: { n1: { type: "b", users: [values["networks.*.users.*"]] } },
    login: { user: "assumed", password: values["login.password"] },
  });
});

test.each([
  { type: "tls:index/privateKey:PrivateKey", name: "Org1-ca-key", id: "private-key" },
  { type: "random:index/randomPassword:RandomPassword", name: "registry-password", id: "registry-password" },
  {
    type: "random:index/randomPassword:RandomPassword",
    name: "couchdb-peer0.org1.example.com-password",
    id: "couchdb-password",
  },
  { type: "random:index/randomPassword:RandomPassword", name: "another-password", id: undefined },
  { type: "random:index/randomId:RandomId", name: "fabric-id", id: undefined },
])("secretGeneratedBy returns $id for the $type resource $name", ({ type, name, id }) =>
  expect(secretGeneratedBy(type, name)).toBe(id),
);
