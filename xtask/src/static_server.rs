//! Minimal static file server for the built page, on a free loopback port.
//!
//! It serves below a path prefix, so the browser tests prove that the page works under any path.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use crate::{Error, Result};

/// URL prefix of the page.
const BASE: &str = "/lockstep/";

/// How long a connection may be idle.
const READ_TIMEOUT: Duration = Duration::from_secs(30);

/// Serves a directory until xtask exits and returns its URL.
pub(crate) fn start(dir: PathBuf) -> Result<String> {
    if !dir.join("index.html").is_file() {
        return Err(Error(format!("{} contains no page: run `cargo xtask build`", dir.display())));
    }
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let address = format!("http://{}{BASE}", listener.local_addr()?);
    let dir = Arc::new(dir);
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let dir = Arc::clone(&dir);
            // Browsers may disconnect mid-response; ignore the error.
            thread::spawn(move || drop(handle_connection(stream, &dir)));
        }
    });
    Ok(address)
}

/// Handles one request and closes the connection.
fn handle_connection(mut stream: TcpStream, dir: &Path) -> io::Result<()> {
    stream.set_read_timeout(Some(READ_TIMEOUT))?;
    let mut reader = BufReader::new(stream.try_clone()?);
    let mut request = String::new();
    reader.read_line(&mut request)?;
    let mut header = String::new();
    while reader.read_line(&mut header)? > 2 {
        header.clear();
    }
    let mut words = request.split_whitespace();
    let (method, target) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let response = match method {
        "GET" | "HEAD" => file_response(target, dir),
        _ => Response::text("405 Method Not Allowed", "only GET and HEAD are supported\n"),
    };
    write!(
        stream,
        "HTTP/1.1 {}\r\nContent-Type: {}\r\nContent-Length: {}\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n",
        response.status,
        response.content_type,
        response.body.len(),
    )?;
    if method != "HEAD" {
        stream.write_all(&response.body)?;
    }
    stream.flush()
}

struct Response {
    status: &'static str,
    content_type: &'static str,
    body: Vec<u8>,
}

impl Response {
    fn text(status: &'static str, text: &str) -> Self {
        Self { status, content_type: "text/plain; charset=utf-8", body: text.as_bytes().to_vec() }
    }
}

fn file_response(target: &str, dir: &Path) -> Response {
    let path = target.split(['?', '#']).next().unwrap_or_default();
    let Some(file) = path.strip_prefix(BASE) else {
        return Response::text("404 Not Found", &format!("the page is at {BASE}\n"));
    };
    let file = if file.is_empty() || file.ends_with('/') {
        format!("{file}index.html")
    } else {
        file.to_owned()
    };
    let relative = Path::new(&file);
    let stays_inside = relative.components().all(|part| matches!(part, Component::Normal(_)));
    match stays_inside.then(|| fs::read(dir.join(relative))) {
        Some(Ok(body)) => Response { status: "200 OK", content_type: content_type(relative), body },
        _ => Response::text("404 Not Found", "no such file\n"),
    }
}

/// The MIME type of a file. Browsers only stream-compile wasm served as `application/wasm`.
fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()).unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "woff2" => "font/woff2",
        "ico" => "image/x-icon",
        "zip" => "application/zip",
        "txt" | "scn" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read;
    use std::sync::OnceLock;

    /// A directory with two files, written once because the tests run in parallel.
    fn fixture_dir() -> PathBuf {
        static DIR: OnceLock<PathBuf> = OnceLock::new();
        let create = || {
            let dir =
                std::env::temp_dir().join(format!("lockstep-static_server-{}", std::process::id()));
            fs::create_dir_all(&dir).unwrap();
            fs::write(dir.join("index.html"), "<p>page").unwrap();
            fs::write(dir.join("a.wasm"), "wasm").unwrap();
            dir
        };
        DIR.get_or_init(create).clone()
    }

    fn response_to(request: &str) -> String {
        let address = start(fixture_dir()).unwrap();
        let host = address.trim_start_matches("http://").trim_end_matches(BASE).to_owned();
        let mut stream = TcpStream::connect(host).unwrap();
        write!(stream, "{request} HTTP/1.1\r\nHost: here\r\n\r\n").unwrap();
        let mut text = String::new();
        stream.read_to_string(&mut text).unwrap();
        text
    }

    #[test]
    fn the_page_is_served_only_below_the_prefix() {
        let page = response_to("GET /lockstep/?lang=zh");
        assert!(page.starts_with("HTTP/1.1 200 OK") && page.ends_with("<p>page"), "{page}");
        assert!(response_to("GET /").starts_with("HTTP/1.1 404"));
        assert!(response_to("GET /index.html").starts_with("HTTP/1.1 404"));
    }

    #[test]
    fn wasm_has_its_mime_type() {
        assert!(response_to("GET /lockstep/a.wasm").contains("Content-Type: application/wasm\r\n"));
    }

    #[test]
    fn files_outside_the_directory_are_not_served() {
        assert!(response_to("GET /lockstep/../../etc/hostname").starts_with("HTTP/1.1 404"));
        assert!(response_to("GET /lockstep//etc/hostname").starts_with("HTTP/1.1 404"));
        assert!(response_to("GET /lockstep/b.wasm").starts_with("HTTP/1.1 404"));
    }

    #[test]
    fn a_head_has_no_body_and_a_post_is_refused() {
        let head = response_to("HEAD /lockstep/a.wasm");
        assert!(head.contains("Content-Length: 4\r\n") && head.ends_with("\r\n\r\n"), "{head}");
        assert!(response_to("POST /lockstep/").starts_with("HTTP/1.1 405"));
    }
}
