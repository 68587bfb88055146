import type * as pulumi from "@pulumi/pulumi";

/** The network that owns containers and volumes. */
export interface NetworkIdentity {
  readonly stack: string;
  /** Random id, generated with the network. Data labelled with another network's id is rejected. */
  readonly id: pulumi.Output<string>;
}
