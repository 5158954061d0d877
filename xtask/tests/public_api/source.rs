//! The module trees of the crates, with macros expanded and `cfg` attributes evaluated.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use proc_macro2::TokenStream;
use quote::ToTokens;
use syn::punctuated::Punctuated;
use syn::{Attribute, Item, Meta, Token};

use crate::macros;

/// A set of compilation targets.
pub type Targets = u8;
pub const NATIVE: Targets = 1;
pub const WASM: Targets = 2;
pub const ALL: Targets = NATIVE | WASM;

/// Returns the text of a file, or `None` if it does not exist.
pub type Read<'a> = &'a dyn Fn(&Path) -> Option<String>;

pub struct Module {
    /// The crate's name, followed by those of the modules.
    pub path: Vec<String>,
    /// Index of the parent module; `None` for a crate root.
    pub parent: Option<usize>,
    pub is_public: bool,
    pub targets: Targets,
    /// All items except modules and macro calls.
    pub items: Vec<(Targets, Item)>,
}

/// Loads crates, given by name and root file. A module comes after its parent.
pub fn load(crates: &[(String, PathBuf)], read: Read<'_>) -> Vec<Module> {
    let mut loader = Loader { read, modules: Vec::new(), macros: BTreeMap::new() };
    for (name, root) in crates {
        let path = vec![name.clone()];
        let module = Module { path, parent: None, is_public: true, targets: ALL, items: vec![] };
        loader.add_file(module, std::slice::from_ref(root), root.parent().unwrap());
    }
    loader.modules
}

/// Returns the targets for which the `cfg` attributes hold, outside of tests.
pub fn targets_of(attributes: &[Attribute]) -> Targets {
    let conditions = attributes.iter().filter(|attribute| attribute.path().is_ident("cfg"));
    conditions.fold(ALL, |targets, cfg| targets & evaluate(&cfg.parse_args().unwrap()))
}

fn evaluate(condition: &Meta) -> Targets {
    let text = condition.to_token_stream().to_string();
    let Meta::List(list) = condition else {
        return match text.as_str() {
            "test" | "doctest" | "fuzzing" | "feature = \"split\"" => 0,
            "target_arch = \"wasm32\"" => WASM,
            _ => panic!("add `cfg({text})` to {}", file!()),
        };
    };
    let operands = list.parse_args_with(Punctuated::<Meta, Token![,]>::parse_terminated).unwrap();
    let operands = operands.iter().map(evaluate);
    match list.path.require_ident().unwrap().to_string().as_str() {
        "all" => operands.fold(ALL, |a, b| a & b),
        "any" => operands.fold(0, |a, b| a | b),
        _ => operands.fold(ALL, |a, b| a & !b),
    }
}

pub fn is_public(visibility: &syn::Visibility) -> bool {
    matches!(visibility, syn::Visibility::Public(_))
}

fn attributes(item: &Item) -> &[Attribute] {
    match item {
        Item::Const(item) => &item.attrs,
        Item::Enum(item) => &item.attrs,
        Item::Fn(item) => &item.attrs,
        Item::ForeignMod(item) => &item.attrs,
        Item::Impl(item) => &item.attrs,
        Item::Macro(item) => &item.attrs,
        Item::Mod(item) => &item.attrs,
        Item::Static(item) => &item.attrs,
        Item::Struct(item) => &item.attrs,
        Item::Trait(item) => &item.attrs,
        Item::Type(item) => &item.attrs,
        Item::Use(item) => &item.attrs,
        _ => panic!("unsupported item: {}", item.to_token_stream()),
    }
}

struct Loader<'a> {
    read: Read<'a>,
    modules: Vec<Module>,
    /// The rules of each macro seen so far.
    macros: BTreeMap<String, TokenStream>,
}

impl Loader<'_> {
    /// Adds a module from the first of `files` that exists. `folder` holds its submodules.
    fn add_file(&mut self, mut module: Module, files: &[PathBuf], folder: &Path) {
        let text = files.iter().find_map(|file| (self.read)(file));
        let text = text.unwrap_or_else(|| panic!("cannot read any of {files:?}"));
        let file = syn::parse_file(&text)
            .unwrap_or_else(|error| panic!("{}: {error}", module.path.join("::")));
        module.targets &= targets_of(&file.attrs);
        self.add_module(module, file.items, folder);
    }

    fn add_module(&mut self, module: Module, items: Vec<Item>, folder: &Path) {
        let (index, targets) = (self.modules.len(), module.targets);
        self.modules.push(module);
        // An exported macro is usable in the submodules declared before it.
        for item in &items {
            if let Item::Macro(syn::ItemMacro { ident: Some(name), mac, .. }) = item {
                self.macros.insert(name.to_string(), mac.tokens.clone());
            }
        }
        self.add_items(index, targets, items, folder);
    }

    fn add_items(&mut self, index: usize, outer: Targets, items: Vec<Item>, folder: &Path) {
        for item in items {
            let targets = outer & targets_of(attributes(&item));
            match item {
                _ if targets == 0 => {}
                Item::Mod(item) => self.add_submodule(index, targets, item, folder),
                Item::Macro(call) if call.ident.is_none() => {
                    self.add_items(index, targets, self.expand(&call.mac), folder);
                }
                item => self.modules[index].items.push((targets, item)),
            }
        }
    }

    fn add_submodule(&mut self, parent: usize, targets: Targets, item: syn::ItemMod, of: &Path) {
        let name = item.ident.to_string();
        let folder = of.join(&name);
        let module = Module {
            path: [self.modules[parent].path.clone(), vec![name]].concat(),
            parent: Some(parent),
            is_public: is_public(&item.vis),
            targets,
            items: Vec::new(),
        };
        match item.content {
            Some((_, items)) => self.add_module(module, items, &folder),
            None => {
                let files = [folder.with_extension("rs"), folder.join("mod.rs")];
                self.add_file(module, &files, &folder);
            }
        }
    }

    fn expand(&self, call: &syn::Macro) -> Vec<Item> {
        let name = call.path.segments.last().unwrap().ident.to_string();
        let tokens = match self.macros.get(&name) {
            Some(rules) => macros::expand(rules, &call.tokens),
            // Its input has the syntax of the statics that it declares.
            None if name == "thread_local" => {
                let input = call.tokens.to_string();
                format!("{};", input.trim_end_matches([';', ' '])).parse().ok()
            }
            None => None,
        };
        let file = tokens.and_then(|tokens| syn::parse2::<syn::File>(tokens).ok());
        file.unwrap_or_else(|| panic!("cannot expand `{name}!`; extend {}", file!())).items
    }
}
