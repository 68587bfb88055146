import { expect, test } from "vitest";
import { parse } from "yaml";
import { pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { monitoring, thresholds } from "../../../config/monitoring-schema.js";
import { monitoringSettings, thresholdOrder } from "../../rules/monitoring.js";
import { alertmanagerProblems, withAlertmanagerDefaults } from "./alertmanager.js";

const route = "route: {receiver: a}\n";
const valid = `${route}receivers: [{name: a, webhook_configs: [{url: "https://h/SECRET"}]}]`;

test.each([
  { text: valid, problems: [] },
  { text: `${route}receivers: [SECRET`, problems: ["line 2 is not valid YAML (BAD_INDENT)"] },
  {
    text: `${valid}\nglobal: {http_config: {tls_config: {ca_file: /SECRET}}}`,
    problems: ["it has a ca_file; name that file in monitoring.caFile instead"],
  },
  { text: "SECRET", problems: ["route.receiver is missing"] },
  {
    text: "route: {receiver: a, routes: [{routes: [{receiver: b}]}]}\nreceivers: [{name: a}]",
    problems: ["a route names the receiver b, which is not in receivers"],
  },
  {
    text: valid.replace("configs", "config"),
    problems: ["receiver a has the unknown integration webhook_config"],
  },
  { text: valid.replace("https://", ""), problems: ["a webhook of receiver a has no http or https url"] },
  {
    text: `${valid}\nglobal:\n  smtp_auth_password_file: /SECRET`,
    problems: ["it refers to files, which the container does not have"],
  },
])("the problems of $text are $problems", ({ text, problems }) => {
  expect(alertmanagerProblems(text)).toEqual(problems);
});

test("the user's settings and routes take precedence over the defaults", () => {
  const own = "route: {receiver: a, group_wait: 1m, routes: [{receiver: a}]}\nreceivers: [{name: a}]";
  expect(parse(withAlertmanagerDefaults(own)).route).toMatchObject({
    group_wait: "1m",
    group_by: ["alertname", "channel", "quorum"],
    routes: [{ receiver: "a" }, { receiver: "consortium-discarded" }],
  });
});

test.each([
  { given: { server: "s", alertmanagerConfig: valid }, errors: [] },
  { given: { server: "s", externalPrometheus: true }, errors: [] },
  { given: { server: "s", externalPrometheus: true, caFile: "ca.pem" }, errors: ["monitoring.caFile"] },
  { given: {}, errors: ["monitoring.server", "monitoring.alertmanagerConfig"] },
  { given: { server: "s", alertmanagerConfig: route }, errors: ["monitoring.alertmanagerConfig"] },
  { given: {}, cluster: {}, errors: [] },
  {
    given: { server: "s", alertmanagerConfig: valid },
    cluster: {},
    errors: ["monitoring.server", "monitoring.alertmanagerConfig"],
  },
])("with $given and the cluster $cluster, the errors are $errors", ({ given, cluster, errors }) => {
  const settings = { monitoring: monitoring.parse(given), cluster: cluster as undefined };
  expect(pathsOf(monitoringSettings, settings)).toEqual(errors);
});

test("values that look like numbers or booleans keep their text", () => {
  const global = 'global:\n  smtp_auth_password: 0123456\n  smtp_require_tls: no\n  smtp_from: "1e3"\n';
  expect(withAlertmanagerDefaults(global + valid)).toContain(global);
});

test.each([
  { given: { diskWarning: 95 }, errors: [] },
  { given: { diskWarning: 96 }, errors: ["thresholds.diskWarning"] },
  { given: { memoryCritical: 79 }, errors: ["thresholds.memoryWarning"] },
])("the thresholds $given have the errors $errors", ({ given, errors }) => {
  expect(pathsOf(thresholdOrder, { thresholds: thresholds.parse(given) })).toEqual(errors);
});
