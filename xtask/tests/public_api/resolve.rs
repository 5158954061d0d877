//! Name resolution for one target: the names in each module and the items that they refer to.

use std::collections::BTreeMap;

use syn::{Item, UseTree};

use crate::source::{is_public, Module, Targets};

/// A module or an item of the workspace, by its indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Definition {
    Module(usize),
    Item(usize, usize),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Namespace {
    Type,
    Value,
}

/// The origin of a name, from the highest precedence to the lowest.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Origin {
    Declared,
    Imported,
    PublicGlob,
    PrivateGlob,
}

#[derive(Clone, Copy, PartialEq)]
struct Binding {
    definition: Definition,
    is_public: bool,
    origin: Origin,
}

struct Import {
    module: usize,
    path: Vec<String>,
    /// `None` for a glob import.
    name: Option<String>,
    is_public: bool,
}

type Name = (String, Namespace);

pub struct Resolver<'a> {
    pub modules: &'a [Module],
    pub target: Targets,
    /// The names of each module.
    scopes: Vec<BTreeMap<Name, Binding>>,
}

/// An item's name, the keyword that describes it, and whether it is declared `pub`.
pub fn declaration(item: &Item) -> Option<(String, &'static str, bool)> {
    let (name, kind, visibility) = match item {
        Item::Const(item) => (&item.ident, "const", &item.vis),
        Item::Enum(item) => (&item.ident, "enum", &item.vis),
        Item::Static(item) => (&item.ident, "static", &item.vis),
        Item::Struct(item) => (&item.ident, "struct", &item.vis),
        Item::Trait(item) => (&item.ident, "trait", &item.vis),
        Item::Type(item) => (&item.ident, "type", &item.vis),
        Item::Fn(item) => {
            // Yew turns such a function into a type, which the attribute may name.
            let component = item.attrs.iter().find(|attribute| {
                attribute.path().is_ident("component")
                    || attribute.path().is_ident("function_component")
            });
            let name = component.and_then(|attribute| attribute.parse_args::<syn::Ident>().ok());
            let name = name.as_ref().unwrap_or(&item.sig.ident).to_string();
            return Some((name, component.map_or("fn", |_| "component"), is_public(&item.vis)));
        }
        Item::Macro(item) if item.attrs.iter().any(|a| a.path().is_ident("macro_export")) => {
            return Some((item.ident.as_ref()?.to_string(), "macro", true));
        }
        _ => return None,
    };
    Some((name.to_string(), kind, is_public(visibility)))
}

/// Lists the paths of a `use` tree, each with the name that it binds.
fn flatten(tree: &UseTree, prefix: &[String]) -> Vec<(Vec<String>, Option<String>)> {
    let extended = |name: &syn::Ident| {
        let last = (name != "self" || prefix.is_empty()).then(|| name.to_string());
        prefix.iter().cloned().chain(last).collect::<Vec<_>>()
    };
    match tree {
        UseTree::Path(path) => flatten(&path.tree, &extended(&path.ident)),
        UseTree::Name(name) => vec![(extended(&name.ident), extended(&name.ident).pop())],
        UseTree::Rename(name) => vec![(extended(&name.ident), Some(name.rename.to_string()))],
        UseTree::Glob(_) => vec![(prefix.to_vec(), None)],
        UseTree::Group(list) => list.items.iter().flat_map(|tree| flatten(tree, prefix)).collect(),
    }
}

impl<'a> Resolver<'a> {
    pub fn new(modules: &'a [Module], target: Targets) -> Self {
        let mut resolver = Self { modules, target, scopes: vec![BTreeMap::new(); modules.len()] };
        let imports = resolver.declare();
        // An import may depend on any other, so repeat until nothing changes.
        loop {
            let before = resolver.scopes.clone();
            for import in &imports {
                for (name, binding) in resolver.imported(import) {
                    resolver.bind(import.module, name, binding);
                }
            }
            if resolver.scopes == before {
                break;
            }
        }
        let mut exports = imports.iter().filter(|import| import.is_public && import.name.is_some());
        if let Some(export) = exports.find(|export| resolver.imported(export).is_empty()) {
            panic!("`pub use {}` names no item of the workspace", export.path.join("::"));
        }
        resolver
    }

    /// Returns the items that exist on the target, each with its module and its index there.
    pub fn items(&self) -> Vec<(usize, usize, &'a Item)> {
        let all = self.modules.iter().enumerate().flat_map(|(module, Module { items, .. })| {
            items.iter().enumerate().map(move |(index, item)| (module, index, item))
        });
        let present = all.filter(|(.., (targets, _))| targets & self.target != 0);
        present.map(|(module, index, (_, item))| (module, index, item)).collect()
    }

    /// Returns the public names of a module.
    pub fn exports(&self, module: usize) -> impl Iterator<Item = (&str, Definition)> {
        let public = self.scopes[module].iter().filter(|(_, binding)| binding.is_public);
        public.map(|((name, _), binding)| (name.as_str(), binding.definition))
    }

    /// Resolves the path of a type in `module`; `None` if it is not of the workspace.
    pub fn resolve_type(&self, module: usize, path: &[String]) -> Option<Definition> {
        self.resolve(module, path, Namespace::Type).map(|binding| binding.definition)
    }

    /// Binds the declared names and returns the imports.
    fn declare(&mut self) -> Vec<Import> {
        let declared =
            |definition, is_public| Binding { definition, is_public, origin: Origin::Declared };
        for (index, module) in self.modules.iter().enumerate() {
            if let Some(parent) = module.parent.filter(|_| module.targets & self.target != 0) {
                let name = (module.path.last().unwrap().clone(), Namespace::Type);
                self.bind(parent, name, declared(Definition::Module(index), module.is_public));
            }
        }
        let mut imports = Vec::new();
        for (module, index, item) in self.items() {
            if let Item::Use(item) = item {
                let is_public = is_public(&item.vis);
                let paths = flatten(&item.tree, &[]).into_iter();
                imports.extend(paths.map(|(path, name)| Import { module, path, name, is_public }));
            } else if let Some((name, kind, is_public)) = declaration(item) {
                let is_value = matches!(kind, "const" | "static" | "fn" | "macro");
                let name = (name, if is_value { Namespace::Value } else { Namespace::Type });
                let scope = if kind == "macro" { self.root_of(module) } else { module };
                self.bind(scope, name, declared(Definition::Item(module, index), is_public));
            }
        }
        imports
    }

    fn bind(&mut self, module: usize, name: Name, binding: Binding) {
        let known = self.scopes[module].entry(name).or_insert(binding);
        if binding.origin <= known.origin {
            *known = binding;
        }
    }

    /// Returns the names that an import binds, as far as they are resolved yet.
    fn imported(&self, import: &Import) -> Vec<(Name, Binding)> {
        let rebind = |found: Binding, origin| Binding {
            definition: found.definition,
            is_public: found.is_public && import.is_public,
            origin,
        };
        if let Some(name) = &import.name {
            let each = [Namespace::Type, Namespace::Value].map(|namespace| {
                let found = self.resolve(import.module, &import.path, namespace)?;
                Some(((name.clone(), namespace), rebind(found, Origin::Imported)))
            });
            return each.into_iter().flatten().collect();
        }
        let Some(Definition::Module(from)) = self.resolve_type(import.module, &import.path) else {
            return Vec::new();
        };
        let is_local = self.root_of(from) == self.root_of(import.module);
        let visible = self.scopes[from].iter().filter(|(_, found)| found.is_public || is_local);
        let bound = visible.map(|(name, found)| match found.is_public && import.is_public {
            true => (name.clone(), rebind(*found, Origin::PublicGlob)),
            false => (name.clone(), rebind(*found, Origin::PrivateGlob)),
        });
        bound.collect()
    }

    fn root_of(&self, module: usize) -> usize {
        self.modules[module].parent.map_or(module, |parent| self.root_of(parent))
    }

    fn resolve(&self, from: usize, path: &[String], namespace: Namespace) -> Option<Binding> {
        let (name, prefix) = path.split_last()?;
        let scope = match prefix {
            [] => from,
            _ => match self.resolve_type(from, prefix)? {
                Definition::Module(module) => module,
                Definition::Item(..) => return None,
            },
        };
        if let Some(binding) = self.scopes[scope].get(&(name.clone(), namespace)) {
            return Some(*binding);
        }
        let module = match name.as_str() {
            _ if namespace == Namespace::Value => return None,
            "crate" => self.root_of(scope),
            "self" => scope,
            "super" => self.modules[scope].parent?,
            _ if name.starts_with("lockstep") => {
                self.modules.iter().position(|m| m.path == path)?
            }
            _ => return None,
        };
        let definition = Definition::Module(module);
        Some(Binding { definition, is_public: true, origin: Origin::Declared })
    }
}
