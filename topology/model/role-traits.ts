import type { PlannedService } from "./service.js";

/** Who dials a port from other servers: a role, `clients` (applications), or `everyone`. */
export type Caller = string;

/** What is the same for every service of a role. Each kind of network has one table of them. */
export interface RoleTraits {
  /** Heading of its services in a picture, e.g. `Orderers`. */
  readonly title: string;
  /** Callers by port. Default: nobody on another server. */
  readonly callers?: Readonly<Record<string, readonly Caller[]>>;
  /** Ports of other roles that a service dials if its host entries contain the name `host`. */
  readonly dialsAs?: readonly { readonly role: string; readonly port: string; readonly host: string }[];
  /** Roles that it dials by name: it needs host entries for them. */
  readonly dials?: readonly string[];
  /** Ports that only its own server may reach: whoever reaches one can administer the service or read its data. */
  readonly hostOnly?: readonly string[];
  /**
   * Set when a vendor's package defines the ports: they are bound to loopback or to the server's address, and with
   * `anywhere` also to all addresses. Default: we define them, bound to the server's address, or to loopback if listed
   * in {@link hostOnly}.
   */
  readonly published?: "on its server" | "anywhere";
  /**
   * Paths of data that must outlive the container, read from the service's settings where these can set them. Default:
   * none.
   */
  dataPaths?(service: Pick<PlannedService, "env" | "properties">): readonly string[];
  /** Its images come with a vendor's package, unless the user's own registry has them. */
  readonly packaged?: true;
  /** A picture shows its owner beside it, because services of this role have several owners. */
  readonly showsOwner?: true;
  /** Files that the service rewrites itself when it starts: a difference in them is no drift. */
  readonly rewrites?: readonly string[];
  /**
   * Linux capabilities that its program needs, without `CAP_`, e.g. `CHOWN`. Default: none. Services of a vendor's package
   * keep those of the package.
   */
  readonly capabilities?: readonly string[];
  /** `pulumi up` asks the service whether it serves, although its plan has no ready check. */
  readonly asked?: true;
  /** Folders of its image that it writes to, besides its volumes and /tmp. All else is read-only in a pod. */
  readonly writes?: readonly string[];
  /** Members look up the name of the address that dials them. Only a headless Service gives a pod one on every cluster. */
  readonly reverseLookup?: true;
  /** Variables that it needs only in a pod. */
  readonly podEnv?: Readonly<Record<string, string>>;
  /** The page that answers 200 while it works, at the port of this name. Default: its first port accepts connections. */
  readonly health?: { readonly port: string; readonly path: string };
}
