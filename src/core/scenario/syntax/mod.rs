//! Lexer, grammar tables, parser and syntax tree.

pub(crate) mod action;
pub(crate) mod annotation;
pub(crate) mod ast;
pub(crate) mod captures;
pub(crate) mod condition;
pub(crate) mod constant;
mod cursor;
pub(crate) mod display;
pub(crate) mod events;
pub(crate) mod form;
pub(crate) mod grammar;
pub(crate) mod keywords;
pub(crate) mod lex;
pub(crate) mod matcher;
pub(crate) mod names;
pub(crate) mod nearest;
pub(crate) mod not_modelled;
pub(crate) mod parse;
pub(crate) mod parse_values;
pub(crate) mod prose;
pub(crate) mod reference;
pub(crate) mod show;
pub(crate) mod slot;
pub(crate) mod span;
pub(crate) mod statement;
pub(crate) mod syntax_error;
pub(crate) mod value;
