import * as pulumi from "@pulumi/pulumi";
import { MockMonitor } from "@pulumi/pulumi/runtime/mocks.js";
import { plainSecrets } from "../../src/config/secrets.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { appliedOutput } from "../../src/state/applied.js";
import { testRsaKey } from "./rsa-key.js";

/** A resource as the program registered it. */
export interface Registration {
  readonly type: string;
  readonly name: string;
  readonly inputs: Readonly<Record<string, unknown>>;
  /** Name of the provider's resource, for resources that have an explicit one. */
  readonly provider: string | undefined;
  readonly protect: boolean;
  readonly retainOnDelete: boolean;
  /** Name of the resource whose deletion includes this one. Empty if there is none. */
  readonly deletedWith: string;
  readonly deleteBeforeReplace: boolean;
  readonly replaceOnChanges: readonly string[];
  readonly ignoreChanges: readonly string[];
  /** Aliases as `parent::name`. The parent is empty at the top level of the stack. */
  readonly aliases: readonly string[];
  /** URN of its parent component, which ends in `type::name`. */
  readonly parent: string;
  /** Names of its dependencies. */
  readonly dependsOn: readonly string[];
  /** Names of the hooks that run before it is created. */
  readonly beforeCreate: readonly string[];
}

interface RegisterRequest {
  getParent(): string;
  getDeletedwith(): string;
  getType(): string;
  getName(): string;
  getProtect(): boolean | undefined;
  getRetainondelete(): boolean | undefined;
  getDeletebeforereplace(): boolean | undefined;
  getReplaceonchangesList(): string[];
  getIgnorechangesList(): string[];
  getAdditionalsecretoutputsList(): string[];
  getDependenciesList(): string[];
  getAliasesList(): AliasRequest[];
  getHooks(): { getBeforeCreateList(): string[] } | undefined;
}

interface AliasRequest {
  getUrn(): string;
  getSpec(): { getName(): string; getParenturn(): string; getNoparent(): boolean } | undefined;
}

const marker = "4dabf18193072939515e22adb298388d";
const secretMark = "1b47061264138c4ac30d75fd1eb44270";

// Mocks do not support hooks (pulumi#20874), so hooks are accepted and never run.
const accept = (_request: unknown, done: (error: null, response: object) => void) => done(null, {});
Object.assign(MockMonitor.prototype, { registerResourceHook: accept, registerErrorHook: accept });

const requests = new Map<string, RegisterRequest>();
const register = MockMonitor.prototype.registerResource;
MockMonitor.prototype.registerResource = function (request: RegisterRequest, callback: never) {
  requests.set(`${request.getType()} ${request.getName()}`, request);
  return register.call(this, request, callback);
};

const rsaKey = testRsaKey();

const nameOf = (urn: string) => urn.split("::").at(-1) ?? urn;

/** Returns the mock outputs of a created resource, limited to those that the program reads. */
export function mockOutputs(
  type: string,
  name: string,
  inputs: Record<string, unknown>,
): Record<string, unknown> {
  switch (type) {
    case "tls:index/privateKey:PrivateKey":
      // The program issues certificates with this key, so it must be valid. All resources share one key.
      if (inputs.algorithm === "RSA") return { ...inputs, privateKeyPem: rsaKey };
      return { ...inputs, privateKeyPem: `KEY of ${name}`, privateKeyPemPkcs8: `KEY of ${name}` };
    case "tls:index/certRequest:CertRequest":
      return { ...inputs, certRequestPem: `REQUEST of ${name}` };
    case "tls:index/selfSignedCert:SelfSignedCert":
    case "tls:index/locallySignedCert:LocallySignedCert":
      return { ...inputs, certPem: `CERTIFICATE of ${name}`, validityEndTime: "2036-01-01T00:00:00Z" };
    case "random:index/randomId:RandomId":
      return { ...inputs, hex: "0011223344556677" };
    case "random:index/randomBytes:RandomBytes":
      return { ...inputs, hex: sha256(`BYTES of ${name}`) };
    case "random:index/randomPassword:RandomPassword":
      return { ...inputs, result: `PASSWORD of ${name}`, bcryptHash: `HASH of ${name}` };
    case "docker:index/remoteImage:RemoteImage":
      return { ...inputs, imageId: `sha256:${name}` };
    case "kubernetes:apps/v1:Deployment":
    case "kubernetes:apps/v1:StatefulSet":
    case "kubernetes:core/v1:PersistentVolumeClaim":
      return { ...inputs, metadata: { ...Object(inputs.metadata), uid: `UID of ${name}` } };
    default: {
      if (!type.startsWith("consortium:") || inputs.spec === undefined) return inputs;
      // As the provider does.
      if (isSecret(inputs.spec)) throw new Error(`the spec of ${name} contains a secret`);
      const applied = typeof inputs.spec === "string" ? inputs.spec : JSON.stringify(inputs.spec);
      return {
        applied: appliedOutput(applied),
        result: { block: "R0VORVNJUw==", timestampMs: 1_772_323_200_000 },
      };
    }
  }
}

// The real engine marks additionalSecretOutputs as secret; the mocks do not.
function withSecrets(state: Record<string, unknown>, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(state).map(([key, value]) => [
      key,
      names.includes(key) ? { [marker]: secretMark, value } : value,
    ]),
  );
}

function aliasText(alias: AliasRequest): string {
  const spec = alias.getSpec();
  return spec ? `${spec.getParenturn()}::${spec.getName()}` : alias.getUrn();
}

/** Existing state values by resource name, as `ignoreChanges` would retain them. */
export type OldState = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

/**
 * Runs the real program with a stack's configuration under mocks and returns what it registered, by type and name.
 * @param registrations receives each resource as it is registered, so that a program that never exits can be inspected
 * @param outputs filled with the stack's outputs by name
 */
export function runProgram(
  stack: string,
  config: Readonly<Record<string, unknown>>,
  old: OldState = {},
  registrations: Registration[] = [],
  outputs: Record<string, unknown> = {},
): Promise<Registration[]> {
  return underMocks(
    stack,
    async () => {
      pulumi.runtime.setAllConfig(
        Object.fromEntries(
          Object.entries(config).map(([key, value]) => [
            `consortium:${key}`,
            typeof value === "string" ? value : JSON.stringify(value),
          ]),
        ),
        // As after `pulumi config set --secret`.
        plainSecrets(config, []).map(({ path }) => `consortium:${path[0]}`),
      );
      Object.assign(outputs, (await import("../../index.js")).default);
    },
    old,
    registrations,
  );
}

/**
 * Runs part of the program under mocks and returns its registrations, sorted by type and name. The components keep state in
 * their modules, so a second call needs `vi.resetModules()`.
 * @param registrations receives each resource as it is registered, so that a program that never exits can be inspected
 */
export async function underMocks(
  stack: string,
  program: () => Promise<void>,
  old: OldState = {},
  registrations: Registration[] = [],
  mode: "update" | "preview" = "update",
): Promise<Registration[]> {
  await pulumi.runtime.setMocks(
    {
      newResource: ({ type, name, inputs, provider }) => {
        const request = requests.get(`${type} ${name}`);
        registrations.push({
          type,
          name,
          inputs: inputs as Record<string, unknown>,
          provider: provider ? provider.split("::")[3] : undefined,
          protect: request?.getProtect() ?? false,
          parent: request?.getParent() ?? "",
          aliases: (request?.getAliasesList() ?? []).map(aliasText),
          retainOnDelete: request?.getRetainondelete() ?? false,
          deletedWith: nameOf(request?.getDeletedwith() ?? ""),
          deleteBeforeReplace: request?.getDeletebeforereplace() ?? false,
          replaceOnChanges: request?.getReplaceonchangesList() ?? [],
          ignoreChanges: request?.getIgnorechangesList() ?? [],
          beforeCreate: request?.getHooks()?.getBeforeCreateList() ?? [],
          dependsOn: (request?.getDependenciesList() ?? []).map(nameOf).sort(),
        });
        const state = mockOutputs(type, name, inputs as Record<string, unknown>);
        const secrets = request?.getAdditionalsecretoutputsList() ?? [];
        return { id: `${name}-id`, state: withSecrets({ ...state, ...old[name] }, secrets) };
      },
      call: ({ inputs }) => inputs,
    },
    "consortium",
    stack,
    mode === "preview",
  );
  // The configuration is in the environment, which outlives a test file.
  pulumi.runtime.setAllConfig({}, []);
  // The SDK reads a stack trace for every promise. Vitest would source-map 100 frames of each.
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: undefined, stackTraceLimit: 4 });
  try {
    await program();
    await pulumi.runtime.disconnect();
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
  return registrations.sort((a, b) => `${a.type} ${a.name}`.localeCompare(`${b.type} ${b.name}`, "en"));
}

/** Checks whether a value is marked as secret. */
export function isSecret(value: unknown): boolean {
  return typeof value === "object" && value !== null && marker in value;
}

/** Returns a value with all secrets unwrapped. */
export function revealed(value: unknown): unknown {
  if (isSecret(value)) return revealed((value as { readonly value?: unknown }).value);
  if (Array.isArray(value)) return value.map(revealed);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, revealed(inner)]));
}

/** Returns a value with all secrets masked. */
export function maskSecrets(value: unknown): unknown {
  if (isSecret(value)) return "[secret]";
  if (Array.isArray(value)) return value.map(maskSecrets);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, maskSecrets(inner)]));
}

/** Checks whether a resource is one of the package's components, and not a resource of its provider. */
export const isComponent = ({ type, inputs }: Pick<Registration, "type" | "inputs">) =>
  type.startsWith("consortium:") && inputs.spec === undefined;
