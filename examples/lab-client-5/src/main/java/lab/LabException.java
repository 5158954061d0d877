package lab;

/** A failure whose message states the problem and a remedy, and needs no stack trace. */
final class LabException extends Exception {
  private static final long serialVersionUID = 1;

  LabException(String message) {
    super(message);
  }
}
