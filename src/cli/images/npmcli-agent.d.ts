/** The package has no type declarations. */
declare module "@npmcli/agent" {
  import { Agent as HttpAgent } from "node:http";
  import type { checkServerIdentity } from "node:tls";

  /** An agent for HTTP and HTTPS that connects through `proxy`, except to the hosts in `noProxy`. */
  export class Agent extends HttpAgent {
    constructor(options: {
      readonly proxy?: string | undefined;
      readonly noProxy?: string | undefined;
      readonly ca?: readonly string[];
      readonly checkServerIdentity?: typeof checkServerIdentity;
      readonly keepAlive: boolean;
      /** Milliseconds. */
      readonly timeouts: { readonly connection: number; readonly idle: number };
    });
  }
}
