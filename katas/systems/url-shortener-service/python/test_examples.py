import asyncio
import unittest

from kata_fakes import FakeDatacenter
from url_shortener_service import NewLink, create_service

URL = "https://example.com/a-long-article"


class Examples(unittest.IsolatedAsyncioTestCase):
    async def test_shortens_a_link_and_resolves_it(self) -> None:
        world = FakeDatacenter(create_service, instances=1)
        [service] = world.instances
        code = await world.run(service.create(NewLink("r1", URL)))
        assert code is not None
        self.assertRegex(code, r"^[0-9A-Za-z]{1,10}$")
        self.assertEqual(await world.run(service.resolve(code=code)), URL)
        self.assertIsNone(await world.run(service.resolve(code="unknown")))

    async def test_gives_an_alias_to_only_one_of_two_who_ask_at_once(self) -> None:
        world = FakeDatacenter(create_service, instances=1)
        [service] = world.instances
        both = asyncio.gather(
            service.create(NewLink("r1", URL, alias="sale")),
            service.create(NewLink("r2", URL, alias="sale")),
        )
        self.assertCountEqual(await world.run(both), ["sale", None])

    async def test_forgets_a_removed_link_within_3_s(self) -> None:
        world = FakeDatacenter(create_service, instances=1)
        [service] = world.instances
        await world.run(service.create(NewLink("r1", URL, alias="sale")))
        await world.run(service.resolve(code="sale"))
        await world.run(service.remove(code="sale"))
        await world.wait(3_001)
        self.assertIsNone(await world.run(service.resolve(code="sale")))

    async def test_answers_a_retry_on_another_instance_with_the_same_code(self) -> None:
        world = FakeDatacenter(create_service, instances=2)
        first, second = world.instances
        code = await world.run(first.create(NewLink("r1", URL)))
        self.assertEqual(await world.run(second.create(NewLink("r1", URL))), code)

    async def test_counts_200_clicks_with_few_calls_to_the_table(self) -> None:
        world = FakeDatacenter(create_service, instances=2)
        first, second = world.instances
        await world.run(first.create(NewLink("r1", URL, alias="sale", tracked=True)))
        for service in [first, second] * 100:
            await world.run(service.resolve(code="sale"))
        await world.wait(5_001)
        self.assertEqual(await world.run(first.clicks(code="sale")), 200)
        self.assertLess(world.db.calls, 100)

    async def test_resolves_a_link_while_the_cache_is_down(self) -> None:
        world = FakeDatacenter(create_service, instances=2)
        first, second = world.instances
        await world.run(first.create(NewLink("r1", URL, alias="sale")))
        world.cache.is_down = True
        self.assertEqual(await world.run(second.resolve(code="sale")), URL)
