import type { UpdateRule } from "../../rules/rule.js";

/** A variable that names a section hides that section of core.yaml, and with it `enabled: true`. */
const switchPattern = /^CORE_PEER_(GATEWAY|DISCOVERY)(_ENABLED)?$/;

/** The spellings of Go's strconv.ParseBool. Fabric reads any other value as false. */
const enabled = ["1", "t", "T", "true", "True", "TRUE"];

export const peerServiceDisabled: UpdateRule = {
  id: "peer-service-disabled",
  severity: "error",
  holds: "an override must not disable a peer's gateway or discovery service",
  source: "Fabric, internal/peer/node/start.go: the gateway starts only if both are enabled",
  check: ({ settings }, at) =>
    Object.entries(settings.overrides).flatMap(([target, { env = {} }]) =>
      Object.entries(env)
        .filter(
          ([name, value]) =>
            switchPattern.test(name) && !(name.endsWith("_ENABLED") && enabled.includes(value)),
        )
        .map(([name, value]) =>
          at(["overrides", target, "env", name], {
            message:
              "updates, the quorum check and the chaincode commands need the peers' gateway and discovery",
            found: value,
            allowed: name.endsWith("_ENABLED") ? "true" : "no value",
            remedy: "remove the variable. To restrict who may use a peer, set the channel's acls",
          }),
        ),
    ),
};
