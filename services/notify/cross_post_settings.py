"""The settings for cross-posting: the other sites, such as WeChat, where departments may also post their bulletins. The
service `notify` offers these sites to departments, and the sender posts there."""

from __future__ import annotations

from pydantic import Field

from chassis.config.settings import ProcessSettings


class PostSettings(ProcessSettings):
    bulletin_posts: str = Field(
        default="",
        pattern=r"^$|^wechat$|^weibo$|^wechat,weibo$",
        description=(
            "the other sites where departments may post their bulletins: `wechat`, `weibo` or `wechat,weibo` "
            "([bulletins](docs/operate/connect/wechat.md#post-bulletins)). The department chooses for each bulletin. "
            "Without it, bulletins are posted nowhere else"
        ),
    )

    @property
    def sites(self) -> list[str]:
        return [site for site in self.bulletin_posts.split(",") if site]
