//! The public paths of each item, and the one under which it is listed.

use std::collections::{BTreeMap, BTreeSet};

use syn::{Expr, ExprLit, Item, Lit, MetaNameValue};

use crate::listing::Listing;
use crate::resolve::{declaration, Definition, Resolver};

pub struct Paths {
    /// The path under which each nameable item is listed.
    pub listed: BTreeMap<Definition, String>,
    /// Its other paths, except those that follow from another path of their module.
    pub aliases: BTreeMap<Definition, BTreeSet<String>>,
}

/// Returns the path of an item's declaration and the keyword that describes it.
pub fn declared_at(resolver: &Resolver<'_>, definition: Definition) -> (String, &'static str) {
    match definition {
        Definition::Module(module) => (resolver.modules[module].path.join("::"), "mod"),
        Definition::Item(module, index) => {
            let module = &resolver.modules[module];
            let item = &module.items[index].1;
            let (name, kind, _) = declaration(item).unwrap();
            let name = former_name(item).unwrap_or_else(|| name.to_string());
            (format!("{}::{name}", module.path.join("::")), kind)
        }
    }
}

/// Returns the name in a struct's `#[doc(alias = "…")]`. A renamed struct without a public path has
/// nothing to re-export, so this keeps its place in the listing.
fn former_name(item: &Item) -> Option<String> {
    let Item::Struct(item) = item else { return None };
    let mut docs = item.attrs.iter().filter(|attribute| attribute.path().is_ident("doc"));
    let alias = docs.find_map(|attribute| attribute.parse_args::<MetaNameValue>().ok())?;

    match alias.value {
        Expr::Lit(ExprLit { lit: Lit::Str(name), .. }) => Some(name.value()),
        _ => None,
    }
}

impl Paths {
    /// An item stays listed under its released path, so that moving or renaming it behind a
    /// re-export only adds a line.
    pub fn of(resolver: &Resolver<'_>, released: &Listing) -> Self {
        let mut all = BTreeMap::new();
        for (index, module) in resolver.modules.iter().enumerate() {
            if module.parent.is_none() {
                walk(resolver, Definition::Module(index), &module.path[0], &[], &mut all);
            }
        }
        let released = released.paths();
        let choose = |(definition, paths): (Definition, Vec<String>)| {
            let (declared, kind) = declared_at(resolver, definition);
            let best = paths.into_iter().min_by_key(|path| {
                let is_released = released.contains(&(path.as_str(), kind));
                let is_other_crate = path.split("::").next() != declared.split("::").next();
                (!is_released, *path != declared, is_other_crate, path.len(), path.clone())
            });
            (definition, best.unwrap())
        };
        let listed: BTreeMap<Definition, String> = all.into_iter().map(choose).collect();

        let mut aliases: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (module, prefix) in &listed {
            let Definition::Module(module) = module else { continue };
            for (name, definition) in resolver.exports(*module) {
                let path = format!("{prefix}::{name}");
                if path != listed[&definition] {
                    aliases.entry(definition).or_default().insert(path);
                }
            }
        }
        Self { listed, aliases }
    }
}

/// Collects `path` and every public path below it. `ancestors` stops cycles of re-exports.
fn walk(
    resolver: &Resolver<'_>,
    definition: Definition,
    path: &str,
    ancestors: &[usize],
    all: &mut BTreeMap<Definition, Vec<String>>,
) {
    all.entry(definition).or_default().push(path.to_owned());
    let Definition::Module(module) = definition else { return };
    if !ancestors.contains(&module) {
        let ancestors = [ancestors, &[module]].concat();
        for (name, definition) in resolver.exports(module) {
            walk(resolver, definition, &format!("{path}::{name}"), &ancestors, all);
        }
    }
}
