data class Reading(val meterId: String, val value: Long)

@Service
class Meters(private val template: RocketMQTemplate) {
    fun publish(reading: Reading) {
        val result = template.syncSendOrderly("readings", reading, reading.meterId)
        check(result.sendStatus == SendStatus.SEND_OK) { "not stored" }
    }
}

@Service
class Store(private val jdbc: JdbcTemplate) {
    fun save(reading: Reading) = jdbc.update("insert", reading.meterId)
}

@Component
@RocketMQMessageListener(topic = "readings", consumerGroup = "billing", consumeMode = ConsumeMode.ORDERLY, maxReconsumeTimes = 600)
class Billing(private val store: Store) : RocketMQListener<Reading> {
    private val latest = mutableMapOf<String, Long>()

    override fun onMessage(reading: Reading) {
        require(reading.value >= 0) { "negative" }
        latest[reading.meterId] = reading.value
        listOf(reading).forEach { store.save(it) }
        println("saved $reading")
    }
}
