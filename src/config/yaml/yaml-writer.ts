import { Document, type SchemaOptions, type ToStringOptions, visit } from "yaml";
import { lookalike } from "../../files/lookalikes.js";
import { changesInGo } from "./yaml-portable.js";

/** What `yaml` writes as it is, although YAML 1.1 rejects it or reads it as a line break. */
const unprintable = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

const needsQuotes = (text: string) =>
  changesInGo(text) || text === "=" || [unprintable, lookalike].some((one) => text.search(one) >= 0);

/**
 * Renders a value as YAML that parsers of versions 1.1 and 1.2 read alike. Pulumi, Prometheus and Kubernetes use go-yaml, which
 * mixes the two, so texts such as `no`, `1_000` and `2026-01-01` need quotes.
 */
export function yamlText(
  value: unknown,
  options: ToStringOptions & Pick<SchemaOptions, "sortMapEntries"> = {},
): string {
  const document = new Document(value, { compat: "yaml-1.1", aliasDuplicateObjects: false, ...options });
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value === "string" && needsQuotes(node.value)) node.type = "QUOTE_DOUBLE";
    },
  });
  return document
    .toString({ lineWidth: 0, ...options })
    .replace(unprintable, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
