package lockstep;

/** A message as a consumer received it. The topic is null for a copy from a retry topic. */
record Delivery(String label, String key, String topic, int queue, long offset, int attempt) {}
