import type * as pulumi from "@pulumi/pulumi";

/** Certificates, keys and genesis blocks, indexed by the names by which the plan refers to them. */
export type Material = ReadonlyMap<string, pulumi.Output<string>>;
