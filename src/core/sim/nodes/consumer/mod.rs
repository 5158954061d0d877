//! Consumer processes: the classic (remoting) client and the gRPC clients.

pub mod classic;
pub mod grpc;
pub mod process;
pub mod status;
