//! Compiles the properties of consumers and brokers.

use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::property::{Owner, Property};

use super::commands::{Commands, StatementContext};
use crate::diagnostic::{Diagnostic, DiagnosticKind};
use crate::program::Planned;
use crate::syntax::slot::NameKind;
use crate::syntax::span::{Span, Spanned};

impl Commands<'_> {
    /// Adds the command for a property whose owner is named at `span`.
    pub(super) fn property(
        &mut self,
        s: &mut StatementContext<'_>,
        property: Property,
        span: Span,
    ) {
        let kind = match property.kind().descriptor().owner {
            Owner::Brokers => return self.push(s, 0, Command::Set(property)),
            Owner::Group => NameKind::Group,
            Owner::Consumer => NameKind::Consumer,
        };
        // The owner may start later: that is when the property takes effect.
        let owner = Spanned { value: property.owner().to_owned(), span };
        self.scope.needs(kind, &owner, None, s.problems);
        self.push(s, 0, Command::Set(property.clone()));
        self.properties.push(Spanned { value: property, span });
    }
}

/// Reports each property of 4.x consumers whose owner is, or contains, a gRPC consumer.
pub(super) fn check_client_kinds(
    properties: &[Spanned<Property>],
    planned: &[Planned],
    problems: &mut Vec<Diagnostic>,
) {
    for Spanned { value: property, span } in properties {
        let descriptor = property.kind().descriptor();
        let (word, of_group) = match property {
            Property::MessageModel { broadcasting: false, .. } => continue,
            Property::MessageModel { .. } => ("broadcasting", true),
            _ if !descriptor.is_classic_only => continue,
            _ => (descriptor.keyword, descriptor.owner == Owner::Group),
        };
        let is_grpc = |planned: &Planned| match &planned.command {
            Command::Pop(PopCommand::Start { name, group, .. }) => {
                property.owner() == if of_group { group } else { name }
            }
            _ => false,
        };
        if planned.iter().any(is_grpc) {
            let kind = DiagnosticKind::DoesNotApply { word, event: "grpc" };
            problems.push(Diagnostic::new(*span, kind));
        }
    }
}
