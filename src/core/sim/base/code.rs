//! The stable names of enum variants. JSON, stored data and the run hash use them, so that renaming a
//! variant changes none of those.

/// A value with a stable name.
pub trait Code {
    /// Returns the stable name of the variant.
    fn code(&self) -> &'static str;

    /// Returns the data that follows the code in JSON; empty for most variants.
    fn arguments(&self) -> String {
        String::new()
    }

    /// Returns the code followed by its arguments.
    fn code_with_arguments(&self) -> String {
        self.code().to_owned() + &self.arguments()
    }
}

/// Implements [`Code`] from a table of all variants. Several variants may share a code.
#[macro_export]
macro_rules! codes {
    ($type:ty { $($variant:ident $code:literal),* $(,)? } $($arguments:item)?) => {
        impl $crate::base::code::Code for $type {
            fn code(&self) -> &'static str {
                match self {
                    $(Self::$variant { .. } => $code,)*
                }
            }

            $($arguments)?
        }
    };
}
