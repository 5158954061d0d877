//! Types and signatures as text that does not depend on imports or parameter names.

use quote::{format_ident, ToTokens};
use syn::visit_mut::{self, VisitMut};
use syn::{parse_quote, FnArg, Generics, ReturnType, Signature, Type};

use crate::paths::{declared_at, Paths};
use crate::resolve::{Definition, Resolver};

/// Prints syntax of one module. A type of the workspace appears as `crate::Name`, with the crate's
/// name shortened, and any other type by its name alone.
pub struct Printer<'a> {
    pub resolver: &'a Resolver<'a>,
    pub paths: &'a Paths,
    pub module: usize,
    /// The workspace's types and traits in everything printed so far.
    pub mentioned: Vec<Definition>,
}

impl VisitMut for Printer<'_> {
    fn visit_path_mut(&mut self, path: &mut syn::Path) {
        let names: Vec<String> = path.segments.iter().map(|s| s.ident.to_string()).collect();
        let mut last = path.segments.last().unwrap().clone();
        if let Some(found @ Definition::Item(..)) = self.resolver.resolve_type(self.module, &names)
        {
            self.mentioned.push(found);
            let listed = self.paths.listed.get(&found).cloned();
            let listed = listed.unwrap_or_else(|| declared_at(self.resolver, found).0);
            let (root, _) = listed.split_once("::").unwrap();
            let root = format_ident!("{}", root.trim_start_matches("lockstep_"));
            last.ident = format_ident!("{}", listed.rsplit("::").next().unwrap());
            *path = syn::Path::from(root);
            path.segments.push(last);
        } else if names[0] != "Self" {
            *path = last.into();
        }
        visit_mut::visit_path_mut(self, path);
    }
}

impl Printer<'_> {
    pub fn ty(&mut self, ty: &Type) -> String {
        let mut ty = ty.clone();
        self.visit_type_mut(&mut ty);
        text(&ty)
    }

    pub fn path(&mut self, path: &syn::Path) -> String {
        self.ty(&parse_quote!(#path))
    }

    /// Prints the parameters and the `where` clause.
    pub fn generics(&mut self, generics: &Generics) -> String {
        let mut generics = generics.clone();
        self.visit_generics_mut(&mut generics);
        let clause = generics.where_clause.as_ref().map(|clause| format!(" {}", text(clause)));
        text(&generics) + clause.unwrap_or_default().trim_end_matches(',')
    }

    /// Prints everything after a function's name.
    pub fn signature(&mut self, signature: &Signature) -> String {
        let parameters = signature.inputs.iter().map(|input| match input {
            FnArg::Receiver(receiver) => self.ty(&receiver.ty).replace("Self", "self"),
            FnArg::Typed(parameter) => self.ty(&parameter.ty),
        });
        let parameters = parameters.collect::<Vec<_>>().join(", ");
        let output = match &signature.output {
            ReturnType::Default => String::new(),
            ReturnType::Type(_, ty) => format!(" -> {}", self.ty(ty)),
        };
        let asyncness = signature.asyncness.map_or("", |_| " async");
        format!("{}({parameters}){output}{asyncness}", self.generics(&signature.generics))
    }
}

/// Prints tokens with roughly the spacing of rustfmt, and without trailing commas.
fn text(tokens: &impl ToTokens) -> String {
    const SPACING: [(&str, &str); 12] = [
        (" :: ", "::"),
        (" <", "<"),
        ("< ", "<"),
        (" >", ">"),
        (" ,", ","),
        (" :", ":"),
        (" ;", ";"),
        ("& ", "&"),
        ("Fn (", "Fn("),
        ("fn (", "fn("),
        (",>", ">"),
        ("? ", "?"),
    ];
    SPACING.iter().fold(tokens.to_token_stream().to_string(), |text, (a, b)| text.replace(a, b))
}
