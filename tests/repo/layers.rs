//! Import rules that Cargo cannot enforce: the order of modules within a crate.

use std::path::Path;

use super::source::paths;
use crate::support::files_below;

/// Modules of `lockstep-sim`. Each may import only those before it.
const SIM_LAYERS: [&str; 10] = [
    "base",
    "model",
    "rules",
    "protocol",
    "runtime",
    "nodes",
    "world",
    "monitor",
    "session",
    "processed",
];
/// Modules of `lockstep-analysis`. Each may import only those before it.
const ANALYSIS_LAYERS: [&str; 19] = [
    "work",
    "command_index",
    "index",
    "change",
    "status",
    "problem",
    "measure",
    "summary",
    "sweep",
    "limits",
    "cause",
    "conditions",
    "guarantee",
    "counterfactual",
    "order",
    "explain",
    "violation",
    "diagnose",
    "explore",
];
const NODE_KINDS: [&str; 4] = ["broker", "proxy", "producer", "consumer"];
/// Modules of the page. Each may import only those before it.
const PAGE_LAYERS: [&str; 9] =
    ["base", "lesson", "playground", "run", "teaching", "diagram", "player", "app", "web"];

/// A path used by a source file.
struct Import {
    /// The file, relative to the repository, with `/` as separator.
    file: String,
    line: usize,
    segments: Vec<String>,
}

impl Import {
    fn segment(&self, index: usize) -> &str {
        self.segments.get(index).map_or("", String::as_str)
    }

    fn describe(&self, rule: &str) -> String {
        format!("{}:{}: `{}`: {rule}", self.file, self.line, self.segments.join("::"))
    }
}

fn relative(path: &Path, base: &Path) -> Vec<String> {
    path.strip_prefix(base)
        .unwrap()
        .iter()
        .map(|part| part.to_string_lossy().into_owned())
        .collect()
}

/// The imports of `module` (a folder or a file without `.rs`) in the crate rooted at `crate_dir`.
fn imports(crate_dir: &str, module: &str) -> Vec<Import> {
    let root = Path::new(env!("LOCKSTEP_ROOT"));
    let crate_dir = root.join(crate_dir);
    let folder = crate_dir.join(module);
    let path = if folder.is_dir() { folder } else { folder.with_extension("rs") };
    let mut imports = Vec::new();
    for file in files_below(&path, "rs") {
        let source = std::fs::read_to_string(&file).unwrap();
        let mut module = vec!["crate".to_owned()];
        module.extend(relative(&file.with_extension(""), &crate_dir));
        module.pop_if(|name| name == "mod");
        let file = relative(&file, root).join("/");
        imports.extend(paths(&source, &module).into_iter().map(|path| Import {
            file: file.clone(),
            line: path.line,
            segments: path.segments,
        }));
    }
    assert!(!imports.is_empty(), "no paths found in {}", path.display());
    imports
}

/// Imports of anything in the crate other than the layer itself and those before it.
fn layer_violations(crate_dir: &str, layers: &[&str], always_allowed: &[&str]) -> Vec<String> {
    let mut violations = Vec::new();
    for (index, layer) in layers.iter().enumerate() {
        let allowed = [always_allowed, &layers[..=index]].concat();
        let rule = format!("`{layer}` may import only {}", allowed.join(", "));
        let all = imports(crate_dir, layer);
        let internal = all.iter().filter(|i| i.segment(0) == "crate");
        let forbidden = internal.filter(|i| !allowed.contains(&i.segment(1)));
        violations.extend(forbidden.map(|i| i.describe(&rule)));
    }
    violations
}

#[test]
fn simulation_modules_import_only_lower_layers() {
    // `crate::codes` is a macro of `base`.
    let violations = layer_violations("src/core/sim", &SIM_LAYERS, &["codes"]);
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

#[test]
fn analysis_modules_import_only_lower_layers() {
    let violations = layer_violations("src/core/analysis", &ANALYSIS_LAYERS, &[]);
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

#[test]
fn node_kinds_do_not_import_each_other() {
    let mut violations = Vec::new();
    for kind in NODE_KINDS {
        let all = imports("src/core/sim", &format!("nodes/{kind}"));
        let nodes = all.iter().filter(|i| i.segment(0) == "crate" && i.segment(1) == "nodes");
        let others = nodes.filter(|i| i.segment(2) != kind);
        violations.extend(others.map(|i| i.describe("nodes communicate only through `protocol`")));
    }
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

#[test]
fn page_modules_import_only_lower_layers() {
    // `crate::i18n` is a re-export of `lockstep-i18n`, and the other two exist only in tests.
    let violations = layer_violations("src/page", &PAGE_LAYERS, &["i18n", "fixtures", "sample"]);
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

#[test]
fn only_the_last_layer_of_the_page_knows_the_browser() {
    let prefixes = ["yew", "web_sys", "js_sys", "wasm_bindgen", "gloo"];
    let below = PAGE_LAYERS.iter().filter(|layer| **layer != "web");
    let violations: Vec<String> = below
        .flat_map(|layer| imports("src/page", layer))
        .filter(|import| prefixes.iter().any(|prefix| import.segment(0).starts_with(prefix)))
        .map(|import| import.describe("return an `Effect`, or move the code to `web`"))
        .collect();
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

#[test]
fn the_scene_and_the_layout_import_no_facts_or_nodes() {
    let mut violations = Vec::new();
    for import in
        ["diagram/scene", "diagram/layout"].iter().flat_map(|part| imports("src/page", part))
    {
        let names = |name: &str| import.segments.iter().any(|segment| segment == name);

        if ["Fact", "FactRecord", "FactIndex", "PopFact"].into_iter().any(names) {
            violations.push(import.describe("ask `run::activity::Past`"));
        }
        if import.segment(0) == "lockstep_sim" && names("nodes") {
            violations.push(import.describe("ask `run::system::SystemState`"));
        }
    }
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

/// A field or method gives access to a node or a fact without an import.
#[test]
fn the_scene_and_the_layout_reach_no_node_or_fact_through_the_world() {
    let diagram = Path::new(env!("LOCKSTEP_ROOT")).join("src/page/diagram");
    let members = ["brokers", "clients", "producers", "proxies", "masters", "serving", "facts"];

    let mut violations = Vec::new();
    for file in ["scene", "layout"].iter().flat_map(|part| files_below(&diagram.join(part), "rs")) {
        let source = std::fs::read_to_string(&file).unwrap();
        let code = source.replace(char::is_whitespace, "").replace("()", "");

        let accesses = members
            .iter()
            .map(|member| format!("world.{member}"))
            .chain(["session.facts".to_owned()]);
        for access in accesses.filter(|access| code.contains(access)) {
            violations.push(format!("{}: `{access}`: ask `SystemState` or `Past`", file.display()));
        }
    }
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}
