"""bot.py ADDRESS TOKEN: a bot of discord.py for the fake Discord at that address. Its command /ask has a button."""

import sys

import discord
import yarl

address, token = sys.argv[1:]
discord.http.Route.BASE = f"http://{address}/api/v10"
discord.gateway.DiscordWebSocket.DEFAULT_GATEWAY = yarl.URL(f"ws://{address}/")
client = discord.Client(intents=discord.Intents.none())
commands = discord.app_commands.CommandTree(client)


class Question(discord.ui.View):
    @discord.ui.button(label="Yes")
    async def yes(self, interaction, _button):
        await interaction.response.defer()
        await interaction.edit_original_response(content=f"{interaction.user.name} has pressed", view=None)


@commands.command(description="Asks a question")
async def ask(interaction: discord.Interaction):
    await interaction.response.defer(ephemeral=True)
    await interaction.edit_original_response(content="Well?", view=Question())
    print("waits for the button")


@client.event
async def on_ready():
    await commands.sync()
    print("ready")


client.run(token)
