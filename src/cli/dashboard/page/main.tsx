import { render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../api.js";
import { Empty, Loaded, link, takeToken, useApi } from "./data.js";
import { titleOf } from "./details.js";
import { Block, Configuration, FoundTransaction, nameOf, Transaction } from "./ledger.js";
import { Blocks, Transactions } from "./lists.js";
import { Mark, Overview, verdictOf } from "./overview.js";

/** Returns the parts of the address's fragment, e.g. `block`, a ledger and a number. */
function readRoute(): string[] {
  try {
    return location.hash.slice(2).split("/").map(decodeURIComponent);
  } catch {
    return ["invalid"];
  }
}

function App({ network }: { network: ReturnType<Api["network"]> }) {
  // A visit of the same address, as by a repeated search, loads its page again.
  const [{ route, visit }, setVisit] = useState({ route: readRoute(), visit: 0 });
  const [page = "", subject = "", number, index] = route;
  const status = useApi("status", {}, 10_000);
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    const onVisit = () => {
      setVisit((last) => ({ route: readRoute(), visit: last.visit + 1 }));
      main.current?.focus({ preventScroll: true });
      scrollTo(0, 0);
    };
    addEventListener("hashchange", onVisit);
    return () => removeEventListener("hashchange", onVisit);
  }, []);
  const ledger = network.ledgers.includes(subject) ? subject : undefined;
  const searched = useRef(network.ledgers[0] ?? "");
  searched.current = ledger ?? searched.current;
  useEffect(() => {
    const about = [titleOf(page.replace(/^tx$/, "transaction in block") || "overview"), number]
      .join(" ")
      .trim();
    document.title = [about, ledger && nameOf(ledger), network.stack, "consortium"]
      .filter(Boolean)
      .join(" · ");
  }, [page, number, ledger, network.stack]);
  const [level, verdict] = status.error
    ? (["warn", "Unknown"] as const)
    : status.data
      ? verdictOf(status.data)
      : [];
  const pages: Readonly<Record<string, () => preact.ComponentChildren>> = {
    "": () => (
      <Loaded query={status} loading="Querying the servers…">
        {(report) => <Overview report={report} network={network} />}
      </Loaded>
    ),
    transactions: () => <Transactions page="transactions" ledger={subject} last={number} index={index} />,
    invalid: () => <Transactions page="invalid" ledger={subject} last={number} index={index} />,
    blocks: () => <Blocks ledger={subject} last={number} />,
    configuration: () => <Configuration ledger={subject} />,
    block: () => <Block key={visit} ledger={subject} number={number ?? ""} from={index ?? "0"} />,
    tx: () => <Transaction ledger={subject} number={number ?? ""} index={index ?? "0"} />,
    search: () => <FoundTransaction key={visit} id={subject} />,
  };
  return (
    <>
      <header>
        <span class="brand">
          consortium <strong>{network.stack}</strong>
        </span>
        <nav aria-label="Main">
          <a href="#/" aria-current={page === "" && "page"}>
            Overview
          </a>
          {network.ledgers.map((one) => (
            <a key={one} href={link("transactions", one)} aria-current={one === ledger && "page"}>
              {nameOf(one)}
            </a>
          ))}
        </nav>
        {network.ledgers.length > 0 && <Search ledger={searched.current} />}
        <span class="verdict">
          <span role="status">
            {level && <Mark level={level} />} {verdict ?? "Checking…"}
          </span>
          {status.data && <small>{new Date(status.data.checkedAt).toLocaleTimeString()}</small>}
        </span>
      </header>
      <main ref={main} tabIndex={-1}>
        {Object.hasOwn(pages, page) ? pages[page]?.() : <Empty>There is no such page.</Empty>}
      </main>
    </>
  );
}

/** Opens a block of this ledger, or a transaction of any. The key `/` moves the focus here. */
function Search({ ledger }: { ledger: string }) {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    addEventListener("keydown", (event) => {
      if (event.key !== "/" || event.target === input.current) return;
      event.preventDefault();
      input.current?.select();
      input.current?.focus();
    });
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    const text = input.current?.value.trim() ?? "";
    if (!text) return;
    const address = /^\d{1,15}$/.test(text) ? link("block", ledger, text) : link("search", text);
    if (address === location.hash) dispatchEvent(new HashChangeEvent("hashchange"));
    else location.hash = address;
  };
  const hint = `Transaction ID, or block of ${nameOf(ledger)}`;
  return (
    <search>
      <form onSubmit={submit}>
        <input
          ref={input}
          type="search"
          aria-label={hint}
          placeholder={`${hint}   ( / )`}
          spellcheck={false}
        />
      </form>
    </search>
  );
}

function Root() {
  const network = useApi("network", {}, 10_000);
  const { data } = network;
  // A failed refresh must not replace the page, which reports that failure itself.
  return data ? (
    <App network={data} />
  ) : (
    <Loaded query={network} loading="Loading…">
      {() => null}
    </Loaded>
  );
}

takeToken();
// A link that is pasted into an open tab changes only the fragment.
addEventListener("hashchange", () => takeToken() && location.reload());
render(<Root />, document.body);
