//! Suggested fixes: each has the effect it claims and can be written as scenario lines.

mod applied_source;
mod diagnosis_fixes;
mod fix_safety;
mod inserted_lines;
mod order_fixes;
mod removed_commands;
mod replaced_lines;
mod timing;
mod verification;
