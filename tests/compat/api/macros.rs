//! Compile-time assertions about one public item each. A leading `[...]` declares the generic
//! parameters that the assertion needs.

use std::marker::PhantomData;

/// The exact type of a value, with no coercion.
pub fn type_of<T: ?Sized>(_: &T) -> PhantomData<*mut T> {
    PhantomData
}

/// Type-checks a function body without running it.
macro_rules! check {
    ([$($generics:tt)*] ($($parameters:tt)*) $body:block) => {
        const _: () = {
            fn check<$($generics)*>($($parameters)*) $body
        };
    };
}

/// The path is a module.
macro_rules! module {
    ($($segment:ident)::+) => {
        const _: () = {
            use $($segment)::+::{self as _};
        };
    };
}

/// Both names denote one type.
macro_rules! same {
    ([$($generics:tt)*] $a:ty, $b:ty) => {
        check!([$($generics)*] (a: std::marker::PhantomData<*mut $a>) {
            let _: std::marker::PhantomData<*mut $b> = a;
        });
    };
    ($a:ty, $b:ty) => { same!([] $a, $b); };
}

/// The function, method or tuple constructor has this signature.
macro_rules! sig {
    ([$($generics:tt)*] $($rest:tt)*) => { sig!(@ [$($generics)*] $($rest)*); };
    (@ $generics:tt <$owner:ty>::$method:ident: $signature:ty) => {
        check!($generics () { let _: $signature = <$owner>::$method; });
    };
    (@ $generics:tt $($segment:ident)::+: $signature:ty) => {
        check!($generics () { let _: $signature = $($segment)::+; });
    };
    ($($rest:tt)*) => { sig!(@ [] $($rest)*); };
}

/// All these methods have one signature.
macro_rules! sigs {
    ($owner:ident: $signature:ty => $($method:ident)*) => {
        check!([] () { $(let _: $signature = $owner::$method;)* });
    };
}

/// The function can be called like this. Covers what a function pointer cannot express: `const`,
/// `async` and `impl Trait`.
macro_rules! call {
    (@ [$($qualifier:tt)?] [$($suffix:tt)*] [$($generics:tt)*] $function:expr =>
        ($($name:ident: $kind:ty),*) $(-> $result:ty)?) => {
        const _: () = {
            $($qualifier)? fn check<$($generics)*>($($name: $kind),*) $(-> $result)? {
                $function($($name),*)$($suffix)*
            }
        };
    };
    (@ $qualifier:tt $suffix:tt $($rest:tt)*) => { call!(@ $qualifier $suffix [] $($rest)*); };
    (fn $($rest:tt)*) => { call!(@ [] [] $($rest)*); };
    (const fn $($rest:tt)*) => { call!(@ [const] [] $($rest)*); };
    (async fn $($rest:tt)*) => { call!(@ [async] [.await] $($rest)*); };
}

/// The path is a constant of this type.
macro_rules! constant {
    ($($segment:ident)::+: $kind:ty) => {
        check!([] () {
            let _: std::marker::PhantomData<*mut $kind> =
                super::macros::type_of(&const { $($segment)::+ });
        });
    };
}

/// The struct has exactly these fields, all public.
macro_rules! all_fields {
    ([$($generics:tt)*] $name:ident $(<$($argument:tt),*>)? { $($field:ident: $kind:ty),* }) => {
        check!([$($generics)*] (value: $name $(<$($argument),*>)?) {
            let $name { $($field: _),* } = value;
        });
        some_fields!([$($generics)*] $name $(<$($argument),*>)? { $($field: $kind),* });
    };
    ($name:ident $($rest:tt)*) => { all_fields!([] $name $($rest)*); };
}

/// The struct has these public fields beside private ones.
macro_rules! some_fields {
    ([$($generics:tt)*] $owner:ty { $($field:tt: $kind:ty),* }) => {
        check!([$($generics)*] (value: $owner) {
            $(let _: std::marker::PhantomData<*mut $kind> = super::macros::type_of(&value.$field);)*
        });
    };
    ($name:ident $($rest:tt)*) => { some_fields!([] $name $($rest)*); };
}

/// The enum has exactly these variants, each with exactly these fields.
macro_rules! variants {
    ([$($generics:tt)*] $name:ident $(<$($argument:tt),*>)? {
        $($variant:ident $(($($element:ty),*))? $({ $($field:ident: $kind:ty),* })?),*
    }) => {
        check!([$($generics)*] (value: $name $(<$($argument),*>)?) {
            match &value {
                $($name::$variant { .. } => {
                    variants!(@ value $name $variant $(($($element),*))? $({ $($field: $kind),* })?);
                })*
            }
        });
    };
    (@ $value:ident $name:ident $variant:ident) => {
        if let $name::$variant = &$value {}
    };
    (@ $value:ident $name:ident $variant:ident ($($element:ty),*)) => {
        let _: fn($($element),*) -> _ = $name::$variant;
    };
    (@ $value:ident $name:ident $variant:ident { $($field:ident: $kind:ty),* }) => {
        if let $name::$variant { $($field),* } = &$value {
            $(let _: std::marker::PhantomData<*mut $kind> = super::macros::type_of($field);)*
        }
    };
    ($name:ident $($rest:tt)*) => { variants!([] $name $($rest)*); };
}

/// The type implements these traits.
macro_rules! implements {
    ([$($generics:tt)*] $owner:ty: $($bound:path),*) => {
        check!([$($generics)*] () {
            fn needs<Checked: $($bound +)*>() {}
            needs::<$owner>();
        });
    };
    ($owner:ty: $($bound:path),*) => { implements!([] $owner: $($bound),*); };
}
