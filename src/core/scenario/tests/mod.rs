//! Every command prints as a statement that gives it again. `tests/language` has the other tests.

mod print;
mod print_pop;
