/** A feature that users know from upstream or from other tools, and that a stack cannot have. */
export interface UnsupportedFeature {
  /** A noun phrase that follows "not supported: ". */
  readonly feature: string;
  /** Where users write it: keys separated by dots, with `*` for any name or index and `|` between spellings. */
  readonly paths: readonly string[];
  /** For paths that end with `*`: the last keys that ask for the feature. */
  readonly key?: RegExp;
  /** For a key that exists: the values that ask for the feature, as a pattern over their JSON. */
  readonly value?: RegExp;
  /** Required keys of the same map that the user meant to replace. They are not reported as missing. */
  readonly replaces?: readonly string[];
  readonly remedy: string;
}

/** Unsupported features that do not belong to a network type. */
export const commonUnsupported: readonly UnsupportedFeature[] = [
  {
    feature: "SSH and sudo passwords, which would put a root password into the state",
    paths: [
      "ssh.password|sudoPassword",
      "servers.*.ssh.password|sudoPassword",
      "servers.*.password|sudoPassword",
      "jumpHosts.*.password",
    ],
    remedy:
      "remove the key, and authorise your SSH key with ssh-copy-id USER@SERVER. The user must be root, or have passwordless sudo",
  },
  {
    feature: "SSH certificates",
    paths: [
      "ssh.certificate|certificateFile",
      "servers.*.ssh.certificate|certificateFile",
      "jumpHosts.*.certificate|certificateFile",
    ],
    remedy: "remove the key, and authorise a plain SSH key on the server",
  },
  {
    feature: "chains of jump hosts",
    paths: ["jumpHosts.*.jump|proxyJump"],
    remedy: "remove the key, and reach the last jump host with its `proxyCommand`",
  },
];

/** Returns the feature that a rejected key or value asks for. */
export function unsupportedAt(
  features: readonly UnsupportedFeature[],
  path: readonly PropertyKey[],
  value: unknown,
): UnsupportedFeature | undefined {
  const matches = (pattern: string) => {
    const parts = pattern.split(".");
    return (
      parts.length === path.length &&
      parts.every((part, depth) => part === "*" || part.split("|").includes(String(path[depth])))
    );
  };
  return features.find(
    (one) =>
      one.paths.some(matches) &&
      (one.key?.test(String(path.at(-1))) ?? true) &&
      (one.value?.test(JSON.stringify(value) ?? "") ?? true),
  );
}
