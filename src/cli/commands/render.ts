import { withoutSecrets } from "../../config/secrets.js";
import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { renderServices } from "../../topology/plan/render.js";
import type { CliCommand } from "../command.js";

const details = `
Prints, as YAML, the container or the Kubernetes objects of each service and the content of its files, as the stack
file defines them. Keys, certificates and passwords appear by name only. The command contacts no server.
${selectionHelp}

Examples:
  npx consortium render peer0.org1.example.com
  npx consortium render server:k1 --stack prod

Exit status:
  0  success
  1  the stack file has errors
  2  the stack file could not be read, or no service matches`;

export const render: CliCommand = {
  name: "render",
  summary: "Print the configuration and files of services",
  details,
  needs: "stack",
  configure: (command) => command.argument(...servicesArgument),
  async run({ stackRef }, patterns: readonly string[]) {
    const { plan, settings } = await openStack(stackRef).desired(withoutSecrets);
    return { text: renderServices(plan, settings.images, selectServices(plan, patterns)) };
  },
};
