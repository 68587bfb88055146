import type { CaLogin } from "./fabric-ca.js";
import type { ConnectionProfile } from "./profile.js";
import { connectionFiles } from "./sdk-bundle.js";

const clientConfig = "fabric-ca-client-config.yaml";

/** The files with the password, and the directory into which `fabric-ca-client` writes the registrar's key. */
export const registrarSecrets = [clientConfig, "registrar.json", "msp/"];

/** Returns a home directory for `fabric-ca-client`, by path. @param ca the CA's name in the profile */
export function registrarBundle(
  profile: ConnectionProfile,
  ca: string,
  { name, password }: CaLogin,
): Record<string, string> {
  const { url = "", address } = profile.certificateAuthorities?.[ca] ?? {};
  return {
    "README.md": `# Registrar of ${ca}

Anyone with \`${clientConfig}\` or \`registrar.json\` can register and revoke the clients of ${profile.client.organization}. Keep them secret.

| File | Description |
|-|-|
| \`${clientConfig}\` | the settings of \`fabric-ca-client\`, with the registrar's password |
| \`registrar.json\` | the registrar's name and password, for an SDK |
| \`connection.json\` | the connection profile, which names the CA. It holds no secret |
| \`ca/tlsca.pem\`, \`peers/tlsca.pem\`, \`orderers/tlsca.pem\` | the TLS CA certificates |

${address ? `First let ${ca} resolve to ${address}, with DNS or the lines in \`hosts\`.\n\n` : ""}In this directory:

\`\`\`sh
export FABRIC_CA_CLIENT_HOME=$PWD
fabric-ca-client enroll                       # once, as the registrar
fabric-ca-client register --id.name alice     # prints her password
fabric-ca-client enroll --url ${url.replace("//", "//alice:PASSWORD@")} --home ~/alice --tls.certfiles $PWD/ca/tlsca.pem
fabric-ca-client revoke --revoke.name alice   # the channels follow with npx consortium certs publish
\`\`\`
`,
    ...connectionFiles(profile),
    [clientConfig]: `url: ${url.replace("//", `//${name}:${password}@`)}
caname: ${ca}
tls: { certfiles: [ca/tlsca.pem] }
`,
    "registrar.json": `${JSON.stringify({ enrollId: name, enrollSecret: password }, undefined, 2)}\n`,
  };
}
