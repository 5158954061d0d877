package lockstep;

import java.lang.reflect.Field;

/** Access to private fields of the clients, for settings that have no public API. */
final class Fields {
    private Fields() {}

    static Object get(Object object, String name) throws ReflectiveOperationException {
        return find(object, name).get(object);
    }

    static void set(Object object, String name, Object value) throws ReflectiveOperationException {
        find(object, name).set(object, value);
    }

    private static Field find(Object object, String name) throws NoSuchFieldException {
        Field field = object.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
