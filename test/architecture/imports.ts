import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import ts from "typescript";

/** The imports of each source file, including type-only ones, as checkout paths or package names. */
export type Imports = ReadonlyMap<string, readonly string[]>;

const importsByRoot = new Map<string, Imports>();

/** Returns the imports of every TypeScript file in the checkout, except tests. */
export function importsOf(root: string): Imports {
  const imports = importsByRoot.get(root) ?? readImports(root);
  importsByRoot.set(root, imports);
  return imports;
}

function readImports(root: string): Imports {
  const files = execFileSync("git", ["ls-files", "--cached", "--others", "--exclude-standard", "*.ts"], {
    cwd: root,
    encoding: "utf8",
  });
  const sources = files.split("\n").filter((file) => file !== "" && !isTest(file));
  return new Map(
    sources.map((file) => {
      const { importedFiles } = ts.preProcessFile(readFileSync(join(root, file), "utf8"));
      return [file, importedFiles.map(({ fileName }) => target(file, fileName))];
    }),
  );
}

/** Returns the names that a file imports from a module, or `*` for a namespace import. */
export function namesFrom(root: string, file: string, module: string): string[] {
  const { statements } = ts.createSourceFile(
    file,
    readFileSync(join(root, file), "utf8"),
    ts.ScriptTarget.Latest,
  );
  return statements.filter(ts.isImportDeclaration).flatMap(({ moduleSpecifier, importClause }) => {
    if (!ts.isStringLiteral(moduleSpecifier) || moduleSpecifier.text !== module) return [];
    const bindings = importClause?.namedBindings;
    if (!bindings || importClause.name || !ts.isNamedImports(bindings)) return ["*"];
    return bindings.elements.map(({ name, propertyName }) => (propertyName ?? name).text);
  });
}

function isTest(file: string): boolean {
  return /\.test\.ts$|^dev\/.*\/testing(\.ts$|\/)|^test\//.test(file);
}

function target(from: string, name: string): string {
  return name.startsWith(".") ? normalize(join(dirname(from), name)).replace(/\.js$/, ".ts") : name;
}

/** Returns groups of files that import each other, directly or indirectly (Tarjan's strongly connected components). */
export function findCycles(imports: Imports): string[][] {
  const index = new Map<string, number>();
  const stack: string[] = [];
  const cycles: string[][] = [];
  const visit = (file: string): number => {
    const own = index.size;
    index.set(file, own);
    stack.push(file);
    let lowest = own;
    for (const next of imports.get(file) ?? []) {
      if (!imports.has(next)) continue;
      if (!index.has(next)) lowest = Math.min(lowest, visit(next));
      else if (stack.includes(next)) lowest = Math.min(lowest, index.get(next) ?? lowest);
    }
    if (lowest === own) {
      const cycle = stack.splice(stack.indexOf(file));
      if (cycle.length > 1) cycles.push(cycle.sort());
    }
    return lowest;
  };
  for (const file of imports.keys()) if (!index.has(file)) visit(file);
  return cycles;
}
