//! The listing of the items that other crates can reach on one target.

use std::collections::{BTreeMap, BTreeSet};

use syn::punctuated::Punctuated;
use syn::{Attribute, Fields, ImplItem, Item, ItemImpl, Token, TraitItem, Type, TypeParamBound};

use crate::listing::{Listing, EXHAUSTIVE};
use crate::paths::{declared_at, Paths};
use crate::print::Printer;
use crate::resolve::{Definition, Resolver};
use crate::source::{is_public, targets_of};

/// Adds the public API of the resolver's target to `listing`.
pub fn add_target(listing: &mut Listing, resolver: &Resolver<'_>, released: &Listing) {
    let paths = Paths::of(resolver, released);
    let printer = |module| Printer { resolver, paths: &paths, module, mentioned: Vec::new() };

    // An `impl` block belongs to the first of the workspace's items in its header.
    let mut impls: BTreeMap<Definition, Vec<(usize, &ItemImpl)>> = BTreeMap::new();
    for (module, _, item) in resolver.items() {
        let Item::Impl(block) = item else { continue };
        let mut header = printer(module);
        header.ty(&block.self_ty);
        if let Some((_, name, _)) = &block.trait_ {
            header.path(name);
        }
        let Some((owner, others)) = header.mentioned.split_first() else { continue };
        if others.iter().all(|other| other == owner || paths.listed.contains_key(other)) {
            impls.entry(*owner).or_default().push((module, block));
        }
    }

    // A type without a public path is public too if a public signature mentions it.
    let mut seen: BTreeSet<Definition> = paths.listed.keys().copied().collect();
    let mut pending = Vec::from_iter(seen.clone());
    while let Some(definition) = pending.pop() {
        let (declared, kind) = declared_at(resolver, definition);
        let mut describer = Describer { printer: printer(0), members: Vec::new() };
        let mut signature = String::new();
        if let Definition::Item(module, index) = definition {
            describer.printer.module = module;
            signature = describer.item(&resolver.modules[module].items[index].1);
        }
        for (module, block) in impls.get(&definition).into_iter().flatten() {
            describer.printer.module = *module;
            describer.impl_block(block);
        }
        let Describer { printer, mut members } = describer;
        pending.extend(printer.mentioned.into_iter().filter(|other| seen.insert(*other)));
        let aliases = paths.aliases.get(&definition).into_iter().flatten();
        members.extend(aliases.map(|alias| format!("use {alias}")));
        let path = paths.listed.get(&definition).cloned().unwrap_or_else(|| {
            let (root, name) = (declared.split("::").next(), declared.rsplit("::").next());
            format!("{}::_::{}", root.unwrap(), name.unwrap())
        });
        listing.add(format!("{path}: {kind}{signature}"), members, resolver.target);
    }
}

fn has(attributes: &[Attribute], name: &str) -> bool {
    attributes.iter().any(|attribute| attribute.path().is_ident(name))
}

/// Collects the member lines of one item.
struct Describer<'a> {
    printer: Printer<'a>,
    members: Vec<String>,
}

impl Describer<'_> {
    fn is_present(&self, attributes: &[Attribute]) -> bool {
        targets_of(attributes) & self.printer.resolver.target != 0
    }

    /// Adds an item's members and returns the text after its keyword.
    fn item(&mut self, item: &Item) -> String {
        match item {
            Item::Const(syn::ItemConst { ty, .. }) | Item::Static(syn::ItemStatic { ty, .. }) => {
                format!(" {}", self.printer.ty(ty))
            }
            Item::Type(item) => {
                format!("{} = {}", self.printer.generics(&item.generics), self.printer.ty(&item.ty))
            }
            Item::Fn(item) => {
                self.members.extend(item.sig.constness.map(|_| "const".to_owned()));
                self.printer.signature(&item.sig)
            }
            Item::Struct(item) => {
                let (fields, is_complete) = self.fields(&item.fields, false);
                self.members.extend(fields.iter().map(|field| format!("field {field}")));
                self.type_attributes(&item.attrs, is_complete);
                self.printer.generics(&item.generics)
            }
            Item::Enum(item) => {
                item.variants.iter().for_each(|variant| self.variant(variant));
                self.type_attributes(&item.attrs, true);
                self.printer.generics(&item.generics)
            }
            Item::Trait(item) => {
                self.trait_members(item);
                self.printer.generics(&item.generics)
            }
            _ => String::new(),
        }
    }

    fn type_attributes(&mut self, attributes: &[Attribute], is_complete: bool) {
        if is_complete && !has(attributes, "non_exhaustive") {
            self.members.push(EXHAUSTIVE.to_owned());
        }
        for derive in attributes.iter().filter(|attribute| attribute.path().is_ident("derive")) {
            let traits = Punctuated::<syn::Path, Token![,]>::parse_terminated;
            for name in derive.parse_args_with(traits).unwrap() {
                self.members.push(format!("impl {}", name.segments.last().unwrap().ident));
            }
        }
    }

    /// Returns the public fields, and whether there are no others.
    fn fields(&mut self, fields: &Fields, is_variant: bool) -> (Vec<String>, bool) {
        let present: Vec<_> = fields.iter().filter(|field| self.is_present(&field.attrs)).collect();
        let mut public = Vec::new();
        for (index, field) in present.iter().enumerate() {
            if is_variant || is_public(&field.vis) {
                let name = field.ident.as_ref().map_or(index.to_string(), ToString::to_string);
                if has(&field.attrs, "prop_or_default") || has(&field.attrs, "prop_or") {
                    self.members.push(format!("optional {name}"));
                }
                public.push(format!("{name}: {}", self.printer.ty(&field.ty)));
            }
        }
        public.sort();
        let is_complete = public.len() == present.len();
        (public, is_complete)
    }

    fn variant(&mut self, variant: &syn::Variant) {
        if !self.is_present(&variant.attrs) {
            return;
        }
        let name = &variant.ident;
        let (mut fields, _) = self.fields(&variant.fields, true);
        if has(&variant.attrs, "non_exhaustive") {
            self.members.extend(fields.iter().map(|field| format!("variant-field {name}.{field}")));
            fields = vec!["..".to_owned()];
        }
        self.members.push(match fields.is_empty() {
            true => format!("variant {name}"),
            false => format!("variant {name} {{ {} }}", fields.join(", ")),
        });
    }

    fn trait_members(&mut self, item: &syn::ItemTrait) {
        self.members.push(EXHAUSTIVE.to_owned());
        for bound in &item.supertraits {
            if let TypeParamBound::Trait(bound) = bound {
                self.members.push(format!("required impl {}", self.printer.path(&bound.path)));
            }
        }
        for member in &item.items {
            let (text, has_default) = match member {
                TraitItem::Fn(f) => (self.function(&f.sig), f.default.is_some()),
                TraitItem::Const(c) => (self.constant(&c.ident, &c.ty), c.default.is_some()),
                TraitItem::Type(t) => (format!("type {}", t.ident), false),
                _ => panic!("unsupported member of the trait `{}`", item.ident),
            };
            self.members.push(if has_default { text } else { format!("required {text}") });
        }
    }

    fn function(&mut self, signature: &syn::Signature) -> String {
        format!("fn {}{}", signature.ident, self.printer.signature(signature))
    }

    fn constant(&mut self, name: &syn::Ident, ty: &Type) -> String {
        format!("const {name}: {}", self.printer.ty(ty))
    }

    fn impl_block(&mut self, block: &ItemImpl) {
        // The header is printed only if it restricts the block to some uses of the type.
        let self_ty = self.printer.ty(&block.self_ty);
        let is_plain = !self_ty.replace("<'", "").contains(['<', '&', '[']);
        let mut scope = String::new();
        if !is_plain || block.generics.type_params().next().is_some() {
            scope = format!(" for{} {self_ty}", self.printer.generics(&block.generics));
        }
        let name = block.trait_.as_ref().map(|(_, name, _)| self.printer.path(name));
        self.members.extend(name.iter().map(|name| format!("impl {name}{scope}")));
        for member in &block.items {
            let text = match (member, &name) {
                (ImplItem::Fn(f), None) if is_public(&f.vis) && self.is_present(&f.attrs) => {
                    let constness = f.sig.constness.map(|_| format!("const fn {}", f.sig.ident));
                    self.members.extend(constness);
                    self.function(&f.sig)
                }
                (ImplItem::Const(c), None) if is_public(&c.vis) && self.is_present(&c.attrs) => {
                    self.constant(&c.ident, &c.ty)
                }
                (ImplItem::Type(t), Some(name)) => {
                    format!("type {name}::{} = {}", t.ident, self.printer.ty(&t.ty))
                }
                (ImplItem::Macro(_), None) => panic!("a macro in `impl {self_ty}` is unsupported"),
                _ => continue,
            };
            self.members.push(text + &scope);
        }
    }
}
