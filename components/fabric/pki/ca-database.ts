import * as pulumi from "@pulumi/pulumi";
import { type CaDatabase, caDatabaseName } from "../../../src/topology/fabric/pki/issued.js";

/** Stores the {@link CaDatabase} in the state for the next run. @param certificates PEM */
export function caDatabase(
  certificates: pulumi.Input<string>[],
  revoked: CaDatabase["revoked"],
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource {
  const all = pulumi.all(certificates).apply((known) => [...new Set(known)].sort());
  return new pulumi.Stash(caDatabaseName, { input: { certificates: all, revoked } }, opts);
}
