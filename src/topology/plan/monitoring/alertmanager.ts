/** Validates and completes the user's Alertmanager configuration. Messages never quote a value that may be a secret. */
import { isSeq, parseDocument } from "yaml";

type Fields = Readonly<Record<string, unknown>>;

/** The integrations of a receiver in the default image, each followed by `_configs`. */
export const integrations =
  "discord email incidentio jira mattermost msteams msteamsv2 opsgenie pagerduty pushover rocketchat slack sns telegram victorops webex webhook wechat".split(
    " ",
  );

const listOf = (value: unknown): Fields[] => (Array.isArray(value) ? value.map((one) => Object(one)) : []);

/** Returns the mistakes that can be found without Alertmanager. `amtool` checks the rest before Alertmanager restarts. */
export function alertmanagerProblems(text: string): string[] {
  const document = parseDocument(text);
  const [error] = document.errors;
  if (error) return [`line ${error.linePos?.[0].line} is not valid YAML (${error.code})`];
  const { route, receivers, templates } = Object(document.toJS()) as Fields;
  const files: string[] = JSON.stringify(document).match(/(?<=")\w+_file(?=":)/g) ?? [];
  const names = listOf(receivers).map(({ name }) => name);
  const routes = (one: Fields): Fields[] => [one, ...listOf(one.routes).flatMap(routes)];
  return [
    ...(Object(route).receiver === undefined ? ["route.receiver is missing"] : []),
    ...routes(Object(route))
      .filter(({ receiver }) => receiver !== undefined && !names.includes(receiver))
      .map(({ receiver }) => `a route names the receiver ${receiver}, which is not in receivers`),
    ...listOf(receivers).flatMap(({ name, ...rest }) => [
      ...Object.keys(rest)
        .filter((key) => !integrations.some((one) => key === `${one}_configs`))
        .map((key) => `receiver ${name} has the unknown integration ${key}`),
      ...(listOf(rest.webhook_configs).every(({ url }) => /^https?:\/\/[^\s/]/.test(String(url)))
        ? []
        : [`a webhook of receiver ${name} has no http or https url`]),
    ]),
    ...(files.includes("ca_file") ? ["it has a ca_file; name that file in monitoring.caFile instead"] : []),
    ...(templates !== undefined || files.some((key) => key !== "ca_file")
      ? ["it refers to files, which the container does not have"]
      : []),
  ];
}

/** Returns the integrations of a configuration's receivers, with the names that Alertmanager logs. */
export function integrationsIn(text: string) {
  return listOf(Object(parseDocument(text).toJS()).receivers).flatMap((one) =>
    integrations.flatMap((kind) =>
      listOf(one[`${kind}_configs`]).map((_, index) => ({
        receiver: String(one.name),
        name: `${one.name}/${kind}[${index}]`,
      })),
    ),
  );
}

/**
 * Adds the defaults to a valid configuration. Without `group_by`, a new alert would wait for the `group_interval` of
 * all earlier ones. The watchdog is discarded unless a route matches it.
 */
export function withAlertmanagerDefaults(text: string): string {
  // This schema keeps the text of each scalar, such as a password that looks like a number.
  const document = parseDocument(text, { schema: "failsafe" });
  const defaults = { group_by: ["alertname", "channel", "quorum"], group_wait: "10s", group_interval: "1m" };
  for (const [key, value] of Object.entries(defaults))
    if (!document.hasIn(["route", key])) document.setIn(["route", key], document.createNode(value));
  const append = (path: readonly string[], item: object) =>
    isSeq(document.getIn(path))
      ? document.addIn(path, document.createNode(item))
      : document.setIn(path, document.createNode([item]));
  const discarded = "consortium-discarded";
  append(["route", "routes"], { matchers: ['alertname="watchdog"'], receiver: discarded });
  append(["receivers"], { name: discarded });
  return document.toString({ lineWidth: 0 });
}
