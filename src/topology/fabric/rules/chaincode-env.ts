import type { FabricSettings } from "../../../config/fabric/schema.js";
import { redactCredentials } from "../../../config/findings.js";
import type { Rule } from "../../rules/rule.js";
import { serverEnvironment } from "../chaincode-env.js";

/** Variables that the plan sets for every chaincode. */
const own = Object.keys(serverEnvironment({ port: 0, packageId: "", mspId: "" }));

/** Variable names that indicate a secret. */
const secretName = /password|passwd|secret|token|credential|private_?key/i;

/**
 * A chaincode's environment must not override the variables that its peer relies on, or contain secrets. Every channel
 * member runs the same chaincode, so no value would stay secret.
 */
export const chaincodeEnv: Rule<FabricSettings> = {
  id: "chaincode-env",
  severity: "error",
  holds: `a chaincode's \`env\` must not contain secrets or set ${own.join(", ")}`,
  source: "project rule: these variables are derived from the chaincode's package, port and organisation",
  check({ channels }, at) {
    return Object.entries(channels).flatMap(([channel, { chaincodes }]) =>
      Object.entries(chaincodes).flatMap(([chaincode, { env }]) =>
        Object.entries(env).flatMap(([name, value]) => {
          const path = ["channels", channel, "chaincodes", chaincode, "env", name];
          if (own.includes(name))
            return [
              at(path, {
                message: "a reserved variable that is set for every chaincode",
                found: name,
                allowed: "any other name",
                remedy: "remove it; the plan shows its value",
              }),
            ];
          if (!secretName.test(name) && redactCredentials(value) === value) return [];
          return [
            at(path, {
              message: "a variable that holds a secret",
              found: "(not shown)",
              allowed: "non-sensitive values: they appear in the plan and in the container's environment",
              remedy: "remove it, and change the secret if this file was committed",
            }),
          ];
        }),
      ),
    );
  },
};
