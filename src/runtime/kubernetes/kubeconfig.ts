/**
 * Reads kubeconfig files by kubectl's rules. The SDK's loader differs from them: it rejects missing files and repeated
 * names, and ignores `tokenFile` and the proxy variables.
 */

import { readFileSync } from "node:fs";
import { BlockList, isIP } from "node:net";
import { homedir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { KubeConfig } from "@kubernetes/client-node";
import { parseDocument } from "yaml";
import { FileError, tryFile } from "../../files/file-error.js";
import { inputLimits } from "../../files/limits.js";
import { loneCarriageReturn } from "../../files/line-endings.js";
import { readText } from "../../files/read.js";
import { lookalikeNear } from "../../files/yaml-lookalikes.js";
import { CredentialPlugin, type ExecConfig } from "./credential-plugin.js";
import { ClusterError } from "./errors.js";

/** The text fields of a kubeconfig entry. */
type Fields = Readonly<Record<string, string | undefined>>;
type ClusterEntry = Fields & {
  readonly "insecure-skip-tls-verify"?: boolean;
  readonly extensions?: readonly { readonly name: string; readonly extension: unknown }[];
};
type UserEntry = Fields & {
  readonly exec?: ExecConfig;
  readonly "as-groups"?: string[];
  readonly "as-user-extra"?: Readonly<Record<string, string[]>>;
};

interface KubeconfigFile {
  readonly directory: string;
  readonly content: Readonly<Record<string, unknown>>;
}

/** The connection settings of one context. */
export interface Connection {
  readonly config: KubeConfig;
  readonly plugin: CredentialPlugin | undefined;
}

/** Loads a context from `KUBECONFIG` or `~/.kube/config`. @throws ClusterError */
export function loadContext(name: string): Connection {
  const paths = process.env.KUBECONFIG || join(homedir(), ".kube", "config");
  const files = paths.split(delimiter).flatMap((path) => (path === "" ? [] : readKubeconfig(path)));
  const entries = (kind: string) =>
    files.flatMap(({ directory, content }) =>
      [content[`${kind}s`] ?? []].flat().map((entry) => ({
        name: String(Object(entry).name),
        fields: Object(Object(entry)[kind]),
        /** Paths are relative to the file that names them. */
        path: (file: string | undefined) => file && resolve(directory, file),
      })),
    );
  // The first file that defines a name wins.
  const first = (kind: string, desired: unknown) => entries(kind).find((one) => one.name === String(desired));
  const context: Fields | undefined = first("context", name)?.fields;
  if (!context) {
    const known = [...new Set(entries("context").map((one) => one.name))].join(", ");
    throw new ClusterError(
      `no context ${name} in ${paths} (available contexts: ${known || "none"}). Set KUBECONFIG, or correct cluster.context`,
    );
  }
  const clusterEntry = first("cluster", context.cluster);
  const userEntry = first("user", context.user);
  const cluster: ClusterEntry = clusterEntry?.fields ?? {};
  if (!cluster.server)
    throw new ClusterError(
      `context ${name} in ${paths} names cluster ${context.cluster}, which has no server`,
    );
  const server = serverUrl(cluster, userEntry?.fields ?? {});
  const isPlain = server.startsWith("http:");
  // Credentials are never sent without TLS.
  const user: UserEntry = (!isPlain && userEntry?.fields) || {};
  const caFile = clusterEntry?.path(cluster["certificate-authority"]);
  const tokenFile = userEntry?.path(user.tokenFile);
  const config = new KubeConfig();
  config.loadFromOptions({
    currentContext: name,
    contexts: [{ name, cluster: name, user: name }],
    clusters: [
      {
        name,
        server,
        caFile,
        caData: cluster["certificate-authority-data"],
        // The SDK uses plain HTTP only if this is set.
        skipTLSVerify: isPlain || cluster["insecure-skip-tls-verify"] === true,
        tlsServerName: cluster["tls-server-name"],
        proxyUrl: cluster["proxy-url"] || proxyFor(new URL(server), process.env),
      },
    ],
    users: [
      {
        name,
        username: user.username,
        password: user.password,
        impersonateUser: user.as || undefined,
        certFile: userEntry?.path(user["client-certificate"]),
        certData: user["client-certificate-data"],
        keyFile: userEntry?.path(user["client-key"]),
        keyData: user["client-key-data"],
        authProvider: user["auth-provider"],
      },
    ],
  });
  const isStatic =
    user.token || tokenFile || user.username || user["client-certificate"] || user["client-certificate-data"];
  const exec = isStatic ? undefined : user.exec;
  const plugin =
    exec &&
    new CredentialPlugin(
      { ...exec, command: (exec.command?.includes("/") && userEntry?.path(exec.command)) || exec.command },
      () => clusterForPlugin(cluster, caFile),
    );
  config.addAuthenticator({
    isAuthProvider: () => true,
    async applyAuthentication(_user, options) {
      const issued = await plugin?.credential();
      // The file is read for each request, because projected tokens are rotated.
      const token = issued?.token ?? (tokenFile ? readToken(tokenFile) : user.token);
      if (issued?.clientCertificateData)
        Object.assign(options, { cert: issued.clientCertificateData, key: issued.clientKeyData });
      Object.assign(
        options.headers ?? {},
        impersonation(user),
        token && { Authorization: `Bearer ${token}` },
      );
    },
  });
  return { config, plugin };
}

function readToken(path: string): string {
  const text = tryFile(() => readText(path));
  if (text instanceof FileError) throw new ClusterError(`tokenFile ${path}: ${text.message}. ${text.advice}`);
  return text.trim();
}

/** Returns no file if the path does not exist. */
function readKubeconfig(path: string): KubeconfigFile[] {
  const text = tryFile(() => readText(path, inputLimits.kubeconfig.most));
  if (text instanceof FileError) {
    if (text.reason === "missing") return [];
    throw new ClusterError(`${path}: ${text.message}. ${text.advice}`);
  }
  const ending = loneCarriageReturn(text);
  if (ending) throw new ClusterError(`${path}:${ending.line}: ${ending.message}; ${ending.remedy}`);
  const document = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: "silent" });
  const [error] = document.errors;
  // The message is not shown, because it quotes the file, which contains credentials.
  if (error) {
    const cause = lookalikeNear(text, ...error.pos);
    const line = text.slice(0, cause?.offset ?? error.pos[0]).split("\n").length;
    throw new ClusterError(
      `${path} cannot be read: invalid YAML in line ${line}${cause ? `: ${cause.message}` : ""}`,
    );
  }
  return [{ directory: dirname(path), content: Object(document.toJS()) }];
}

/** Returns the server's URL. Without a scheme, TLS is used if the entries have TLS settings. */
function serverUrl(cluster: ClusterEntry, user: UserEntry): string {
  const { server = "" } = cluster;
  const hasTls = Object.entries({ ...cluster, ...user }).some(
    ([key, value]) => value && /^(certificate-authority|client-certificate|insecure-skip)/.test(key),
  );
  const url = server.includes("://") ? server : `${hasTls ? "https" : "http"}://${server}`;
  if (!URL.canParse(url)) throw new ClusterError("the context's server in the kubeconfig is not a URL");
  return url.replace(/\/+$/, "");
}

/** Returns the headers for `as-groups`, `as-uid` and `as-user-extra`. The SDK sends the header for `as`. */
function impersonation(user: UserEntry): Record<string, unknown> {
  const extra = Object.entries(user["as-user-extra"] ?? {});
  return {
    ...(user["as-groups"] ? { "Impersonate-Group": user["as-groups"] } : {}),
    ...(user["as-uid"] ? { "Impersonate-Uid": user["as-uid"] } : {}),
    ...Object.fromEntries(
      extra.map(([key, values]) => [`Impersonate-Extra-${encodeURIComponent(key)}`, values]),
    ),
  };
}

/** Returns the cluster as a plugin with `provideClusterInfo` receives it. */
function clusterForPlugin(cluster: ClusterEntry, caFile: string | undefined): object {
  const { extensions, "certificate-authority": _file, ...fields } = cluster;
  return {
    ...fields,
    ...(caFile ? { "certificate-authority-data": readFileSync(caFile, "base64") } : {}),
    config: extensions?.find(({ name }) => name === "client.authentication.k8s.io/exec")?.extension,
  };
}

/** Returns the proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` select for a URL, by the rules of Go's net/http. */
export function proxyFor({ protocol, hostname, port }: URL, env: NodeJS.ProcessEnv): string | undefined {
  const variable = (name: string) => env[name.toUpperCase()] || env[name] || undefined;
  const proxy = variable(`${protocol.slice(0, -1)}_proxy`);
  const host = hostname.replaceAll(/[[\]]/g, "");
  if (proxy === undefined || host === "localhost") return undefined;
  const familyOf = (address: string) => (isIP(address) === 6 ? "ipv6" : "ipv4");
  const excludes = (entry: string) => {
    const [, withPort, onlyPort] = /^\[?([^:]+|.+(?=\]))\]?:(\d+)$/.exec(entry) ?? [];
    if (onlyPort && onlyPort !== (port || (protocol === "https:" ? "443" : "80"))) return false;
    const [name = "", bits] = (withPort ?? entry).split("/");
    if (!isIP(name) || !isIP(host))
      return name === "*" || name === host || (name !== "" && host.endsWith(name.replace(/^\*?\.?/, ".")));
    const range = new BlockList();
    const longest = isIP(name) === 6 ? 128 : 32;
    range.addSubnet(name, Math.min(Number.parseInt(bits ?? "128", 10) || 0, longest), familyOf(name));
    return range.check(host, familyOf(host));
  };
  const entries = ["127.0.0.0/8", "::1", ...(variable("no_proxy") ?? "").toLowerCase().split(",")];
  if (entries.some((entry) => excludes(entry.trim()))) return undefined;
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}
