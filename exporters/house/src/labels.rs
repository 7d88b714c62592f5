//! The label values of the role: what a probe reaches, and the status of a UPS.

use gjallarhorn_metrics::label_values;

label_values! {
    /// What a probe reaches. The first three are the way to the internet, from the inside out.
    pub enum Layer {
        /// The gateway of the house.
        Gateway = "gateway",
        /// An address outside of the house.
        Internet = "internet",
        /// A DNS server.
        Dns = "dns",
        /// A website.
        Web = "web",
        /// A port of another service.
        Tcp = "tcp",
    }
}

label_values! {
    /// The words in `ups.status`, as NUT writes them (its developer guide, chapter "Status data").
    /// Several can be set.
    pub enum Flag {
        /// On mains.
        Online = "OL",
        /// On battery.
        OnBattery = "OB",
        /// The battery is nearly empty.
        LowBattery = "LB",
        /// The battery is full.
        HighBattery = "HB",
        /// The battery has to be replaced.
        ReplaceBattery = "RB",
        /// The battery is being charged.
        Charging = "CHRG",
        /// The battery is being discharged.
        Discharging = "DISCHRG",
        /// The load is supplied past the UPS, without protection.
        Bypass = "BYPASS",
        /// The UPS measures the runtime of its battery.
        Calibrating = "CAL",
        /// The UPS is switched off and supplies nothing.
        Off = "OFF",
        /// The load is too high.
        Overloaded = "OVER",
        /// The UPS lowers the voltage of the mains.
        Trimming = "TRIM",
        /// The UPS raises the voltage of the mains.
        Boosting = "BOOST",
        /// The UPS is about to switch off.
        ForcedShutdown = "FSD",
        /// The UPS reports an alarm.
        Alarm = "ALARM",
    }
}
